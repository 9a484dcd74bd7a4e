/** The sites, hosts and nodes of the layout, with the controls that add, move and remove them. */
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { domainLabel } from '../../failureDomains.ts';
import {
  type LayoutHost,
  NODE_KIND_NAMES,
  NODE_KINDS,
  type NodeKind,
  nodesOf,
} from '../../layout/clusterLayout.ts';
import {
  addHost,
  addNode,
  addSite,
  moveHost,
  moveNode,
  removeHost,
  removeNode,
  removeSite,
} from '../../layout/layoutEdits.ts';
import { MenuItem, openPopover } from '../Popover.tsx';
import { startDrag } from './drag.ts';
import { edit, layout } from './state.ts';

/** The id of the control to focus after an edit that replaces or removes the focused one. */
let nextFocusId = '';

const hostsIn = (name: string) => layout.value.hosts.filter(({ site }) => site === name);

export function Board(): JSX.Element {
  const { sites } = layout.value;
  useLayoutEffect(() => {
    document.getElementById(nextFocusId)?.focus();
    nextFocusId = '';
  });
  const remove = (site: string) => {
    nextFocusId = 'add-site';
    edit(removeSite, site);
  };
  return (
    <>
      <div class="board">
        {sites.map((site) => (
          <div key={site} data-site={site}>
            {sites.length > 1 && (
              <div class="site-title">
                <b>{domainLabel({ kind: 'site', name: site })}</b>
                <button type="button" class="link" aria-label={`Remove ${site}`} onClick={() => remove(site)}>
                  Remove
                </button>
              </div>
            )}
            <div class="hosts">
              {hostsIn(site).map((host) => (
                <Host key={host.name} host={host} />
              ))}
              <button
                type="button"
                class="add"
                id={`add-to-${site}`}
                aria-label={sites.length > 1 ? `Add a host to ${site}` : 'Add a host'}
                onClick={() => edit(addHost, site)}
              >
                + Host
              </button>
            </div>
          </div>
        ))}
      </div>
      <div class="board-foot">
        <button type="button" class="add" id="add-site" aria-label="Add a site" onClick={() => edit(addSite)}>
          + Site
        </button>
        <p id="move-help">
          Drag a node or host, or select it for a menu.
          <span class="wide"> ← and → move it, Delete removes it.</span>
        </p>
      </div>
    </>
  );
}

function Host({ host }: { readonly host: LayoutHost }): JSX.Element {
  const { name, site } = host;
  const { sites } = layout.value;
  const hostNames = sites.flatMap(hostsIn).map((each) => each.name);
  const [master] = nodesOf(layout.value, 'server');
  const roleOf = (node: string, kind: NodeKind) =>
    kind !== 'server' ? NODE_KINDS[kind].noun : node === master ? 'master' : 'replica';
  return (
    <fieldset data-host={name} aria-label={name}>
      <Movable
        name={name}
        parent={site}
        parentKind="site"
        parents={sites}
        move={moveHost}
        remove={removeHost}
      >
        {name} <span aria-hidden="true">▾</span>
      </Movable>
      {NODE_KIND_NAMES.flatMap((kind) =>
        nodesOf({ hosts: [host] }, kind).map((node) => (
          <Movable
            key={node}
            name={node}
            parent={name}
            parentKind="host"
            parents={hostNames}
            move={moveNode}
            remove={removeNode}
          >
            <i data-role={roleOf(node, kind)} />
            <b>{node}</b> <small>{roleOf(node, kind)}</small>
          </Movable>
        )),
      )}
      <div class="add-node">
        {NODE_KIND_NAMES.map((kind, index) => (
          <button
            type="button"
            key={kind}
            id={index === 0 ? `add-to-${name}` : undefined}
            aria-label={`Add a ${NODE_KINDS[kind].noun} to ${name}`}
            onClick={() => edit(addNode, kind, name)}
          >
            +{NODE_KINDS[kind].noun}
          </button>
        ))}
      </div>
    </fieldset>
  );
}

interface MovableProps {
  readonly name: string;
  readonly parent: string;
  readonly parentKind: 'host' | 'site';
  /** Where it can be, in the order of the board. */
  readonly parents: readonly string[];
  readonly move: typeof moveNode;
  readonly remove: typeof removeNode;
  readonly children: ComponentChildren;
}

/** A node on its host, or the title of a host in its site. */
function Movable({ name, parent, parentKind, parents, move, remove, children }: MovableProps): JSX.Element {
  const id = `item-${name}`;
  const moveTo = (target: string | undefined) => {
    if (target === undefined) return;
    nextFocusId = id;
    edit(move, name, target);
  };
  const onRemove = () => {
    nextFocusId = `add-to-${parent}`;
    edit(remove, name);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (step !== undefined && !event.altKey) moveTo(parents[parents.indexOf(parent) + step]);
    else if (event.key === 'Delete' || event.key === 'Backspace') onRemove();
    else return;
    event.preventDefault();
  };
  const menu = () => (
    <>
      {parents
        .filter((each) => each !== parent)
        .map((each) => (
          <MenuItem key={each} label={`Move to ${each}`} onSelect={() => moveTo(each)} />
        ))}
      <MenuItem label="Remove" onSelect={onRemove} />
    </>
  );
  return (
    <button
      type="button"
      id={id}
      class={parentKind === 'host' ? 'chip' : 'host-title'}
      aria-haspopup="dialog"
      aria-describedby="move-help"
      onPointerDown={(event) => startDrag(event, parentKind, moveTo)}
      onKeyDown={onKeyDown}
      onClick={(event) => openPopover(event.currentTarget, name, menu)}
    >
      {children}
    </button>
  );
}

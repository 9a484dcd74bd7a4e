/**
 * Shared by the ported Redis tests: the type of a test unit, and helpers that read and assert the replies to
 * timeline commands.
 */

import { expect } from 'vitest';
import type { RespJson, RunDocument, RunEvent } from '../../../src/domain/runResult/runDocument.ts';
import { shownCommand } from '../../../src/domain/shown/shownCommand.ts';

/**
 * One ported test file. Its checks are keyed by title and throw on failure; its scenario is the YAML file of
 * the same name.
 */
export interface SuiteUnit {
  readonly name: string;
  readonly checks: Readonly<Record<string, (run: RunDocument) => void>>;
}

export interface NodeReply {
  readonly node: string;
  readonly reply: RespJson;
}

const ADDRESS = 'SENTINEL GET-MASTER-ADDR-BY-NAME mymaster';
const MASTER = 'SENTINEL MASTER mymaster';

/** Returns the reply of every node that was sent `command` at second `atS`. A dead node's reply is null. */
export function repliesTo(run: RunDocument, atS: number, command: string): NodeReply[] {
  const shown = shownCommand(command.split(' ')).join(' ');
  const asked = run.actions.filter(({ t, args }) => t === atS * 1000 && args.slice(1).join(' ') === shown);
  expect(asked, `nobody was asked ${command} at ${atS} s`).not.toEqual([]);
  return asked.map(({ args, reply }) => ({ node: String(args[0]), reply: reply ?? null }));
}

export function replyOf(run: RunDocument, atS: number, node: string, command: string): RespJson {
  const found = repliesTo(run, atS, command).find((each) => each.node === node);
  expect(found, `${node} was not asked ${command} at ${atS} s`).toBeDefined();
  return found!.reply;
}

/** Asserts that every node that was sent `command` gave this reply. */
export function expectAllReply(run: RunDocument, atS: number, command: string, reply: RespJson): void {
  for (const each of repliesTo(run, atS, command)) expect(each).toEqual({ node: each.node, reply });
}

/** Asserts that all queried Sentinels report the same master address, and returns it. */
export function agreedMasterAddress(run: RunDocument, atS: number): string {
  const known = repliesTo(run, atS, ADDRESS).map(({ reply }) => String((reply as RespJson[])[0]));
  expect(new Set(known).size, `masters known at ${atS} s: ${known.join(' ')}`).toBe(1);
  return known[0]!;
}

/** Returns a field's value from a flat list of names and values. Undefined if the field is missing. */
export function field(map: RespJson, name: string): string | undefined {
  const items = map as readonly RespJson[];
  const at = items.findIndex((word, index) => index % 2 === 0 && word === name);
  return at < 0 ? undefined : String(items[at + 1]);
}

/** Returns a field of SENTINEL MASTER from every queried Sentinel. */
export function masterFields(run: RunDocument, atS: number, name: string): (string | undefined)[] {
  return repliesTo(run, atS, MASTER).map(({ reply }) => field(reply, name));
}

export function masterField(run: RunDocument, atS: number, node: string, name: string): string | undefined {
  return field(replyOf(run, atS, node, MASTER), name);
}

function infoLine(text: RespJson, name: string): string | undefined {
  const line = String(text)
    .split('\r\n')
    .find((each) => each.startsWith(`${name}:`));
  return line?.slice(name.length + 1);
}

/** Asserts that the node that most Sentinels report as master has the master role, and returns its name. */
export function expectMasterRole(run: RunDocument, atS: number): string {
  const { node, reply } = repliesTo(run, atS, 'ROLE')[0]!;
  expect((reply as RespJson[])[0], `role of ${node}`).toBe('master');
  return node;
}

/**
 * Asserts that `alive` servers are running, exactly one is a master, and all others replicate from `address`
 * with their link up.
 */
export function expectAllReplicateFrom(run: RunDocument, atS: number, address: string, alive = 5): void {
  const up = repliesTo(run, atS, 'INFO replication').filter(({ reply }) => reply !== null);
  expect(up, `data nodes alive at ${atS} s`).toHaveLength(alive);
  const others = up.filter(({ reply }) => infoLine(reply, 'role') !== 'master');
  expect(up.length - others.length, `masters at ${atS} s`).toBe(1);
  for (const { node, reply } of others) {
    const replication = [infoLine(reply, 'master_host'), infoLine(reply, 'master_link_status')];
    expect([node, ...replication]).toEqual([node, address, 'up']);
  }
}

/** Returns the events with this name from second `fromS` up to, but excluding, `toS`. */
export function eventsIn(run: RunDocument, event: string, fromS: number, toS: number): RunEvent[] {
  return run.events.filter((each) => each.event === event && each.t >= fromS * 1000 && each.t < toS * 1000);
}

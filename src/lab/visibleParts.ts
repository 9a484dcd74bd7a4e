/** The parts of the page that a lesson or one of its steps shows. */
import type { MessageKind } from '../explain/trace/messageKinds.ts';

/** Each group has one look in the diagram, and one entry in its legend. */
export const MESSAGE_GROUP_BY_KIND = {
  write: 'writes',
  psync: 'replication',
  data: 'replication',
  question: 'failover',
  vote: 'failover',
  order: 'failover',
  read: 'queries',
  lookup: 'queries',
  other: 'queries',
  ping: 'heartbeats',
  info: 'heartbeats',
  hello: 'heartbeats',
  ack: 'heartbeats',
} as const satisfies Record<MessageKind, string>;

export const MESSAGE_GROUPS = [...new Set(Object.values(MESSAGE_GROUP_BY_KIND))];
export type MessageGroup = (typeof MESSAGE_GROUPS)[number];

export const PANELS = ['hosts', 'data', 'backlog', 'selection', 'discovery', 'meters', 'timeline'] as const;
export type Panel = (typeof PANELS)[number];

export const PART_KEYS = ['nodes', 'messages', 'panels'] as const;
export type PartKey = (typeof PART_KEYS)[number];

/** A missing key shows everything of its kind. */
export type VisibleParts = { readonly [Key in PartKey]?: readonly string[] };

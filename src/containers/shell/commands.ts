/** The commands for container scripts that the in-memory shell lacks or implements differently. */
import { NETWORK_TOOLS } from './networkTools.ts';
import { PROCESS_TOOLS } from './processTools.ts';
import type { ToolEntry } from './scriptHost.ts';
import { SYSTEM_TOOLS } from './systemTools.ts';

export const TOOLS: readonly ToolEntry[] = [...SYSTEM_TOOLS, ...PROCESS_TOOLS, ...NETWORK_TOOLS];

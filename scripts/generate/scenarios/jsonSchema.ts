/** The JSON schema of scenario files, for editors. */
import * as z from 'zod';
import { scenarioSchema } from '../../../src/domain/scenario/schema.ts';

/** Formats a Zod schema as the text of a JSON schema file. */
export function jsonSchemaText(schema: z.ZodType, title: string): string {
  const json = z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' });
  return `${JSON.stringify({ ...json, title }, null, 2)}\n`;
}

/** The text of scenario.schema.json. */
export function scenarioJsonSchema(): string {
  return jsonSchemaText(scenarioSchema(), 'sentinelsim scenario');
}

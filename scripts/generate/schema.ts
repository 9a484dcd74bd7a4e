/** Writes scenario.schema.json and study.schema.json, the JSON schemas of scenario and study files. */
import { writeFileSync } from 'node:fs';
import { studySchema } from '../../src/commands/explore/shared/studyFile.ts';
import { jsonSchemaText, scenarioJsonSchema } from './scenarios/jsonSchema.ts';

writeFileSync(new URL('../../scenario.schema.json', import.meta.url), scenarioJsonSchema());
writeFileSync(
  new URL('../../study.schema.json', import.meta.url),
  jsonSchemaText(studySchema(), 'sentinelsim study'),
);

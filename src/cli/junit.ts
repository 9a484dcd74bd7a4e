/** Formats test results as JUnit XML. */
import { escapeXml, escapeXmlAttribute } from '../util/text/escapes.ts';

export type JunitCase = { readonly name: string } & (
  | { readonly status: 'passed' }
  | { readonly status: 'skipped'; readonly message: string }
  | { readonly status: 'failed'; readonly message: string; readonly details: string }
);

function caseXml(testCase: JunitCase, className: string): string {
  const open = `  <testcase classname="${escapeXmlAttribute(className)}" name="${escapeXmlAttribute(testCase.name)}"`;
  if (testCase.status === 'passed') return `${open}/>`;
  const message = `message="${escapeXmlAttribute(testCase.message)}"`;
  const body =
    testCase.status === 'skipped'
      ? `<skipped ${message}/>`
      : `<failure ${message}>${escapeXml(testCase.details)}</failure>`;
  return `${open}>\n    ${body}\n  </testcase>`;
}

export function junitXml(suite: string, className: string, cases: readonly JunitCase[]): string {
  const count = (status: JunitCase['status']): number =>
    cases.filter((each) => each.status === status).length;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuite name="${escapeXmlAttribute(suite)}" tests="${cases.length}" failures="${count('failed')}" skipped="${count('skipped')}">`,
    ...cases.map((each) => caseXml(each, className)),
    '</testsuite>',
    '',
  ].join('\n');
}

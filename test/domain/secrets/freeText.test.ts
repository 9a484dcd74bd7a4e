import fc from 'fast-check';
import { expect, test } from 'vitest';
import { readUser } from '../../../models/acl/rules.ts';
import { usersWithoutFreeText } from '../../../src/domain/secrets/freeText.ts';

const storedOf = (user) => usersWithoutFreeText([user])[0];
const contextOf = (version) => ({ channels: [], knows: () => null, predates: (series) => series > version });

const word = fc
  .tuple(
    fc.constantFrom('', '(', '(+get\t'),
    fc.constantFrom('+select|', '+get|', '+config|', '+set', '~a', ''),
    fc.constantFrom('', '0', 'get', 'qvz', 'a)qvz', 'a qvz', 'a|qvz'),
    fc.constantFrom('', ')'),
  )
  .map((parts) => parts.join(''))
  .filter((rule) => !/~a.*qvz/.test(rule));

test('a stored user has no free text, and its rules give its permissions', () => {
  const cases = fc.property(
    fc.array(word, { maxLength: 3 }),
    fc.constantFrom('6.2', '7.0', '7.2'),
    (rules, version) => {
      const user = readUser('app', rules, contextOf(version));
      fc.pre(!('error' in user));
      const stored = storedOf(user);
      expect(JSON.stringify(stored)).not.toContain('qvz');
      expect(readUser('app', stored.rules, contextOf(version)).permissions).toEqual(stored.permissions);
    },
  );
  fc.assert(cases, { numRuns: 2000 });
});

test.each(['+hotkeys|start', '+client|setinfo', '-CONFIG|SET', '+select|15', '(+get ~a(b) +set)'])(
  '%s is stored as it is',
  (rule) => {
    expect(storedOf({ rules: [rule], permissions: [] }).rules).toEqual([rule]);
  },
);

test("the argument of a module's command is not stored", () => {
  expect(storedOf({ rules: ['+json.get|qvz'], permissions: [] }).rules).toEqual(['+json.get|omitted']);
});

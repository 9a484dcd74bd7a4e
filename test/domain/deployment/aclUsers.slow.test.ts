import { describe, expect, test } from 'vitest';
import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import { type FileView, readConfLines } from '../../../src/domain/deployment/config/confFile.ts';
import { applyRedisLines } from '../../../src/domain/deployment/config/redisConf.ts';
import { parseServerName } from '../../../src/domain/deployment/versions/serverVersion.ts';
import { fileStart } from '../../../src/util/parsing/problems.ts';

function loadConfig(files: Readonly<Record<string, string>>, server = 'redis:7.0.15') {
  const view: FileView = {
    open: (path) => {
      const text = files[path];
      if (text === undefined)
        return { error: 'No such file or directory', hint: 'mount the file at that path' };
      return { file: `host${path}`, text };
    },
    expand: () => [],
  };
  const problems: Parameters<typeof applyRedisLines>[2] = [];
  const config = defaultRedisConfig();
  const lines = readConfLines('/redis.conf', fileStart('compose.yml'), view, problems);
  applyRedisLines(config, lines, problems, parseServerName(server) ?? undefined);
  const messages = problems.map(({ at, message }) => `${at.file}:${at.line}:${at.column} ${message}`);
  return { config, problems, messages, names: config.users.map(({ name }) => name) };
}

const conf = (...lines: string[]) => loadConfig({ '/redis.conf': lines.join('\n') });

describe('user lines', () => {
  test('define the users of the server in order', () => {
    const { names, messages } = conf('user default off', 'user app on >pw ~cal:* +@all -@dangerous');
    expect(names).toEqual(['default', 'app']);
    expect(messages).toEqual([]);
  });

  test.each([
    ['user x on >pw +bogus', 15, "Error loading ACL rule '…' for the user named 'x': Unknown command"],
    ['user x on >pw +client|bogus', 15, "Error loading ACL rule '…' for the user named 'x'"],
    ['user x on >pw -gte', 15, "Error loading ACL rule '-gte'"],
    ['user x on >pw -get|x', 15, "Error loading ACL rule '-get|x'"],
    ['user x on >pw +@bogus', 15, "Error loading ACL rule '…'"],
    ['user x on >pw bogus', 15, "Error in user declaration 'on': Syntax error"],
    ['user x on #12', 11, "Error in user declaration 'x': The password hash must be exactly 64"],
    ['user x on <pw', 11, "Error in user declaration 'x': The password you are trying to remove"],
    ['user x on ~* ~foo', 14, "Error in user declaration 'on': Adding a pattern after the *"],
    ['user x on &* &foo', 14, "Error in user declaration 'on': Adding a pattern after the *"],
    ['user x on %X~a', 11, "Error in user declaration 'x': Syntax error"],
    ['user', 1, 'Bad directive or wrong number of arguments'],
  ])('%s is rejected with the message of Redis 7.0.15', (line, column, error) => {
    const { messages } = conf(line);
    expect(messages).toHaveLength(1);
    expect(messages[0]).toContain(`host/redis.conf:1:${column} Redis refuses the line: '${error}`);
  });

  test('reject a second declaration of the same user', () => {
    expect(conf('user x on', 'user x off').messages).toEqual([
      "host/redis.conf:2:6 Redis refuses the line: 'Error in user declaration 'x': Duplicate user found. A user can only be defined once in config files'",
    ]);
  });
});

describe('on Redis 6.2', () => {
  const load = (text: string) => loadConfig({ '/redis.conf': text }, 'redis:6.2.6');

  test('a repeated user replaces the earlier one', () => {
    const { config } = load('user x on >first +get\nuser x on >second');
    expect(config.users).toMatchObject([{ passwords: ['second'], permissions: [{ commands: [] }] }]);
  });

  test('the hint on a refused rule names Redis 7.0 only if that accepts it', () => {
    expect(load('user x on %R~a').problems[0]!.hint).toContain('7.0');
    expect(load('user x on %X~a').problems[0]!.hint).not.toContain('7.0');
  });
});

describe('an ACL file', () => {
  test('is resolved relative to dir, and requirepass is ignored', () => {
    const { names, messages, config } = loadConfig({
      '/redis.conf': 'requirepass pw\naclfile users.acl\ndir /data',
      '/data/users.acl': '\nuser app   on >pw ~* +@all\n',
    });
    expect(messages).toEqual([]);
    expect(names).toEqual(['app', 'default']);
    expect(config.users[1]!.isOpen).toBe(true);
  });

  test('rejects comments and duplicate users, and reports errors at its own lines', () => {
    const users = '# ours\nuser a on\nuser a off\nuser b on +bogus';
    const { messages } = loadConfig({ '/redis.conf': 'aclfile /users.acl', '/users.acl': users });
    expect(messages).toEqual([
      "host/users.acl:1:1 Redis refuses the line: '/users.acl:1 should start with user keyword followed by the username.'",
      "host/users.acl:3:6 Redis refuses the line: 'WARNING: Duplicate user 'a' found on line 3'",
      "host/users.acl:4:11 Redis refuses the line: '/users.acl:4: Error in applying operation '…': Unknown command or category name in ACL'",
    ]);
  });

  test('prevents startup if it is missing or combined with user lines', () => {
    expect(conf('aclfile /none.acl').messages).toEqual([
      "host/redis.conf:1:9 Redis does not start: 'Error loading ACLs, opening file '/none.acl': No such file or directory'",
    ]);
    expect(conf('aclfile /none.acl', 'user a on').messages[0]).toContain('host/redis.conf:2:1');
  });
});

describe('the syntax of later versions', () => {
  const COMMENT = '  # ours\nuser app on >pw ~* +@all';
  const COMMAND = 'user app on >pw ~* +@read +client|setinfo';
  const ROLE = 'user app on >pw role=writer\nrole writer ~shop:* +set (~* +get)';
  const load = (users, server) =>
    loadConfig({ '/redis.conf': 'aclfile /users.acl', '/users.acl': users }, server);

  function outcomeOf({ problems }) {
    if (problems.some(({ severity }) => severity === 'error')) return 'refused';
    return problems.some(({ notChecked }) => notChecked) ? 'not checked' : 'loads';
  }

  test.for([
    [COMMENT, 'redis:8.8.0', 'loads'],
    [COMMENT, 'redis:latest', 'loads'],
    [COMMENT, 'redis:8.2', 'refused'],
    [COMMENT, 'valkey:9.1', 'refused'],
    [COMMENT, 'valkey:latest', 'not checked'],
    [COMMENT, 'unstated', 'not checked'],
    [COMMAND, 'redis:7.2', 'loads'],
    [COMMAND, 'redis:7.0', 'refused'],
    [COMMAND, 'unstated', 'not checked'],
    ['user app on +bogus', 'unstated', 'refused'],
    [ROLE, 'valkey:9.2', 'not checked'],
    [ROLE, 'unstated', 'not checked'],
    [ROLE, 'valkey:9.1', 'refused'],
    [ROLE, 'redis:8.8', 'refused'],
  ])('%j on %s: %s', ([users, server, outcome]) => {
    expect(outcomeOf(load(users, server))).toBe(outcome);
  });

  test('a role adds its selectors to the user, until resetroles', () => {
    const commandsOf = ({ config }) => config.users[0].permissions.map(({ commands }) => commands);
    expect(commandsOf(load(ROLE, 'valkey:9.2'))).toEqual([[], ['+set'], ['+get']]);
    expect(commandsOf(loadConfig({ '/redis.conf': ROLE }, 'valkey:9.2'))).toEqual([[], ['+set'], ['+get']]);
    expect(commandsOf(load(ROLE.replace('=writer', '=writer resetroles'), 'valkey:9.2'))).toEqual([[]]);
  });
});

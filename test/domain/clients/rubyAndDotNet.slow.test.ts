/** Detection of redis-client, Sidekiq and StackExchange.Redis, and the advice for them. */
import { expect, test } from 'vitest';
import { chooseLibrary } from '../../../src/domain/clients/libraryChoice.ts';
import { PROFILES } from '../../../src/domain/clients/profiles.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const COMPOSE = `services:
  r1: { image: redis:7.0.15 }
  s1:
    image: redis:7.0.15
    command: redis-server /etc/sentinel.conf --sentinel
    volumes: ["./sentinel.conf:/etc/sentinel.conf"]
  app: { build: ./app }
`;

function librariesOf(files: Record<string, string>) {
  const folder = writeFiles({
    'docker-compose.yml': COMPOSE,
    'sentinel.conf': 'sentinel resolve-hostnames yes\nsentinel monitor mymaster r1 6379 1\n',
    'app/Dockerfile': 'FROM scratch\n',
    ...Object.fromEntries(Object.entries(files).map(([name, text]) => [`app/${name}`, text])),
  });
  return (loadDeployment(folder).libraries ?? []).map(({ library, framework }) => framework ?? library);
}

const withSidekiq = (version: string, ...others: string[]) => ({
  Gemfile: 'gem "sidekiq"\n',
  'Gemfile.lock': `GEM\n  specs:\n${[...others, `sidekiq (${version})`].map((gem) => `    ${gem}\n`).join('')}`,
});

test.each([
  [{ Gemfile: 'gem "redis-client"\n' }, ['redis-client']],
  [{ Gemfile: 'gem "sidekiq"\n' }, ['sidekiq']],
  [withSidekiq('8.1.7', 'redis-client (0.30.0)'), ['sidekiq']],
  [withSidekiq('6.5.12', 'redis (4.8.1)'), []],
  [
    { 'App.csproj': '<PackageReference Include="StackExchange.Redis" Version="3.1.31" />' },
    ['stackexchange-redis'],
  ],
])('%j is detected as %j', (files, names) => {
  expect(librariesOf(files)).toEqual(names);
});

test('the name of the NuGet package selects the library', () => {
  expect(chooseLibrary('StackExchange.Redis@3.1.31', 'file')).toEqual({ like: 'stackexchange-redis@3.1' });
});

test('Sidekiq 6, which uses another library, is not modelled', () => {
  expect([chooseLibrary('sidekiq@6.5', 'file'), chooseLibrary('sidekiq@7', 'file')?.framework]).toEqual([
    null,
    'sidekiq',
  ]);
});

test('the options of StackExchange.Redis are a connection string', () => {
  expect(PROFILES['stackexchange-redis']!.snippet({ syncTimeout: 1000 }, '3.1')).toContain(
    '"sentinel-1:26379,sentinel-2:26379,sentinel-3:26379,serviceName=mymaster,syncTimeout=1000"',
  );
});

test("Sidekiq's options go to its server and to its client", () => {
  const snippet = PROFILES['redis-client']!.frameworks!.sidekiq!.snippet({ timeout: 1 }, '0.30');
  expect(snippet).toMatch(/ {2}timeout: 1,\n\}\nSidekiq\.configure_server .*\nSidekiq\.configure_client /);
});

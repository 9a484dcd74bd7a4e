/** Decides whether a service that is given the address of a node is really a client of Redis. */
import { join } from 'node:path';
import type { ComposeService } from '../input/compose/composeProject.ts';
import { textOf } from '../input/compose/parser/yamlNodes.ts';
import { isToolName } from '../input/compose/serverHeuristics.ts';
import { usedLibraries } from '../input/compose/usedLibraries.ts';
import { imageFromName } from '../platforms/containers/images/knownImages.ts';
import { listFolder, readText } from '../util/parsing/readFiles.ts';
import { child, entriesOf, itemsOf } from '../util/parsing/yamlTree.ts';
import type { ComposeContext } from './lintContext.ts';

/** The images of databases, brokers and other servers that have no Redis client. */
const OTHER_SERVER = new RegExp(
  `(?:^|/)(?:${[
    'postgres(?:ql)?|postgis|pgvector|timescaledb(?:-ha)?|pgbouncer|pgpool|mysql(?:-server)?|mariadb|percona[\\w-]*|mssql/server',
    'mongo(?:db)?|cassandra|scylla|couchdb|neo4j|influxdb|cockroach|elasticsearch|opensearch|kibana|meilisearch|qdrant',
    'memcached|etcd|consul|minio|rabbitmq|nats|(?:cp-)?kafka|(?:cp-)?zookeeper|redpanda|(?:eclipse-)?mosquitto',
    'nginx|httpd|prometheus|alertmanager|mailhog|mailpit|localstack|certbot',
  ].join('|')})(?:[:@]|$)`,
);

/** Exporters, data browsers and Redis's own tools may connect to any node, so they do not count either. */
export function mayBeClient({ image, build }: ComposeService): boolean {
  const isOtherServer = build === null && (image === '' || OTHER_SERVER.test(image));
  return !isToolName(image) && imageFromName(image).server === null && !isOtherServer;
}

/** Where a variable comes from. Services that share an env file or a YAML anchor get the same text. */
function sourcesOf({ yaml }: ComposeService, variable: string): readonly string[] {
  const [, entry] = entriesOf(child(yaml, 'environment')).find(([name]) => name === variable) ?? [];
  if (entry !== undefined) return [`${entry.keyAt.file}:${entry.keyAt.line}:${entry.keyAt.column}`];
  return itemsOf(child(yaml, 'env_file')).map((item) => textOf(child(item, 'path')));
}

const MANIFEST =
  /^(?:package\.json|requirements.*\.txt|pyproject\.toml|Pipfile|go\.mod|pom\.xml|build\.gradle(?:\.kts)?|Gemfile|composer\.json|Cargo\.toml|mix\.exs|.*\.csproj)$/;
const CLIENT_PACKAGE = /redis|valkey|jedis|lettuce|bull|sidekiq|celery|laravel|resque|asynq|rueidis/i;

/** Null if the service is not built from a folder that lists its dependencies. */
function dependsOnClientLibrary(service: ComposeService): boolean | null {
  if (service.build === null) return null;
  if (usedLibraries([service]).length > 0) return true;
  const { context } = service.build;
  const manifests = listFolder(context).filter((name) => MANIFEST.test(name));
  const namesClient = (name: string) => {
    const opened = readText(join(context, name));
    return 'text' in opened && CLIENT_PACKAGE.test(opened.text);
  };
  return manifests.length === 0 ? null : manifests.some(namesClient);
}

/**
 * Whether a value was written for this service. One that several services share counts only for those that have
 * a client library, wait for a node, or run the same program as one that does.
 */
export function isMeantFor(
  service: ComposeService,
  { name, isCommand }: { readonly name: string; readonly isCommand: boolean },
  { project, origins }: ComposeContext,
): boolean {
  if (isCommand) return true;
  const sources = sourcesOf(service, name);
  const sharing = project.services.filter(
    (other) =>
      other.environment.has(name) && sourcesOf(other, name).some((source) => sources.includes(source)),
  );
  const programOf = ({ image, build }: ComposeService) => build?.context ?? image;
  const programs = new Set(sharing.filter(mayBeClient).map(programOf));
  if (programs.size <= 1) return dependsOnClientLibrary(service) !== false || sharing.length === 1;
  const nodes = new Set([...origins.values()].map(({ instance }) => instance.service.name));
  const hasEvidence = (each: ComposeService) =>
    each.dependsOn.some((other) => nodes.has(other)) || dependsOnClientLibrary(each) === true;
  return sharing.some((other) => programOf(other) === programOf(service) && hasEvidence(other));
}

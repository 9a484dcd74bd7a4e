/** The advice for redis-py and Celery is valid Python with its imports. */
import { expect, test } from 'vitest';
import { redisPy } from '../../../src/domain/clients/libraries/redisPy.ts';

test('a snippet imports what its options use, and leaves expressions unquoted', () => {
  const sentinel = {
    socket_keepalive_options: { TCP_KEEPIDLE: 5 },
    retry_on_error: ['TimeoutError'],
    sentinel_kwargs: { retry: 'Retry(NoBackoff(), 0)', socket_keepalive: true, username: "o'x" },
  };
  expect(redisPy.snippet({ sentinel }, '8.1')).toBe(`import socket
from redis.backoff import NoBackoff
from redis.exceptions import TimeoutError
from redis.retry import Retry
from redis.sentinel import Sentinel

sentinel = Sentinel(
    [('sentinel-1', 26379), ('sentinel-2', 26379), ('sentinel-3', 26379)],
    socket_keepalive_options={socket.TCP_KEEPIDLE: 5},
    retry_on_error=[TimeoutError],
    sentinel_kwargs={'retry': Retry(NoBackoff(), 0), 'socket_keepalive': True, 'username': 'o\\'x'},
)
redis = sentinel.master_for('mymaster')`);
});

test("Celery's result backend gets sentinel_kwargs as a transport option, and its timeouts as settings", () => {
  const { celery } = redisPy.frameworks;
  const snippet = celery.snippet(celery.advice('6.4').candidates[0], '6.4');
  expect(snippet).toContain("'retry': Retry(NoBackoff(), 0)");
  expect(snippet).toMatch(/^result_backend_transport_options = .*sentinel_kwargs=/m);
  expect(snippet).toMatch(/^redis_socket_timeout = 2$/m);
});

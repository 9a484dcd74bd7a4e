import { describe, expect, test } from 'vitest';
import { RedisLab } from '../../support/redisLab.ts';

const PAYLOAD = 'x'.repeat(100_000);

function subscribed(limit: string) {
  const lab = new RedisLab({ r1: [`client-output-buffer-limit pubsub ${limit}`] });
  const [subscriber, publisher] = [lab.connect('r1'), lab.connect('r1')];
  subscriber.ask('PSUBSCRIBE n*');
  return {
    lab,
    subscriber,
    publisher,
    setReading: (isReading) => lab.world.setReading(lab.index('peer'), subscriber.connection, isReading),
    publish: (count) => Array.from({ length: count }, () => publisher.ask(`PUBLISH news ${PAYLOAD}`)).at(-1),
  };
}

describe('the output buffer limit of subscribers (R-OBUF-2)', () => {
  test('one that does not read is disconnected at the hard limit, and loses what the server held', () => {
    const { lab, subscriber, setReading, publish } = subscribed('1mb 0 0');
    setReading(false);
    expect(publish(10)).toBe(1);
    expect(publish(10)).toBe(0);
    expect(lab.times('r1', 'client-buffer-overrun')).toHaveLength(1);
    setReading(true);
    lab.run(0.01);
    expect(subscriber.closed).toBe(true);
    expect(subscriber.heard.filter(({ kind }) => kind === 'message')).toHaveLength(2);
  });

  test('one that catches up in between stays, and gets everything', () => {
    const { lab, subscriber, setReading, publish } = subscribed('1mb 0 0');
    for (let round = 0; round < 3; round++) {
      setReading(false);
      publish(10);
      setReading(true);
    }
    expect(publish(20)).toBe(1);
    lab.run(0.01);
    expect(subscriber.heard).toHaveLength(51);
  });

  test('the soft limit runs out without a further message', () => {
    const { lab, setReading, publish } = subscribed('0 500kb 5');
    setReading(false);
    publish(10);
    expect(lab.run(4).ask('r1', 'PUBSUB NUMPAT')).toBe(1);
    expect(lab.run(4).ask('r1', 'PUBSUB NUMPAT')).toBe(0);
  });

  test('one transaction can overrun a subscriber that reads', () => {
    const { lab, subscriber, publisher, publish } = subscribed('1mb 0 0');
    publisher.ask('MULTI');
    publish(12);
    publisher.ask('EXEC');
    lab.run(0.01);
    expect([subscriber.closed, subscriber.heard.length]).toEqual([true, 1]);
  });
});

/** The fields for the settings of a layout. */
import type { JSX } from 'preact';
import { SETTING_KEYS, SETTINGS, type SettingKey, settingProblem } from '../../layout/clusterLayout.ts';
import { edit, layout } from './state.ts';

const MEANINGS: Readonly<Record<SettingKey, string>> = {
  quorum: 'Sentinels that must agree that the master is down',
  downAfterMs: 'Time without a reply before a Sentinel marks it as down',
  failoverTimeoutMs: 'A failed attempt is repeated after twice this time',
  minReplicasToWrite: 'Replicas that a master needs to accept writes',
};

export function Settings(): JSX.Element {
  return (
    <>
      <fieldset class="settings" aria-label="Settings">
        {SETTING_KEYS.map((key) => {
          const { name, min, unit } = SETTINGS[key];
          const value = layout.value.settings[key];
          const problem = settingProblem(layout.value, key);
          const set = (next: number) =>
            edit((old) => ({ ...old, settings: { ...old.settings, [key]: next } }));
          return (
            <div key={key}>
              <label for={name}>{name}</label>
              <span>
                <input
                  id={name}
                  type="number"
                  min={min}
                  step={unit === '' ? 1 : 100}
                  value={Number.isNaN(value) ? '' : value}
                  aria-invalid={problem !== null}
                  aria-describedby={`${name}-note`}
                  onChange={(event) => set(event.currentTarget.valueAsNumber)}
                />{' '}
                {unit}
              </span>
              <small id={`${name}-note`}>{problem ?? MEANINGS[key]}</small>
            </div>
          );
        })}
      </fieldset>
      <p class="assumes">
        Assumes appendonly yes, and Redis’s defaults for other settings. Write downtime is that of a generic
        client outside these hosts. Unless you place clients, a second one runs beside the master. Each client
        writes 10 times a second.
      </p>
    </>
  );
}

// One Director: its state, its traffic, and a new enrolment key.
import { can, get, send } from '../api.js';
import { address, isPool, TYPES } from '../format.js';
import { html, nothing } from '../lit.js';
import { redraw } from '../page.js';
import { clusterOf, directorActions, servicesText } from '../parts/director-actions.js';
import { KEY_IS_SHOWN_ONCE, setupCommands } from '../parts/director-setup.js';
import { button, conditionNotice, conditionStatus, facts } from '../ui/elements.js';
import { listUrl } from '../ui/list.js';
import { actionsMenu, openDialog } from '../ui/overlays.js';
import { trafficSection } from '../ui/traffic-chart.js';

export function directorDetails(name) {
  let enrolment = null;

  const askForKey = () =>
    openDialog({
      title: `Create a new enrolment key for ${name}?`,
      body: () => html`
        <p>
          You get the commands that set up its sidecar, on the same machine or on a new one. The previous key stops
          working.
        </p>
      `,
      confirm: 'Create key',
      run: async () => (enrolment = await send('POST', `/directors/${name}/enrolment-key`)),
    });
  const forgetKey = () => {
    enrolment = null;
    redraw();
  };

  function render([director, traffic]) {
    const { condition, cluster } = director;
    const mayEnrol = can('DIRECTOR_UPDATE') && director.source === 'api' && !isPool(director);
    const actions = [mayEnrol && { label: 'New enrolment key…', run: askForKey }, ...directorActions(director)];
    const advice =
      mayEnrol && condition.state === 'never_connected' ? button('Get the commands', askForKey, 'link') : nothing;
    return html`
      <div class="head">
        <h1><a class="wide-only" href=${listUrl('/directors')}>Directors /</a> ${name}</h1>
        ${conditionStatus(condition)}
        <div class="end">${actionsMenu(actions)}</div>
      </div>
      ${facts({
        Status: director.enabled ? 'Enabled' : 'Disabled',
        ...(!isPool(director) && { Sidecar: director.connection === 'connected' ? 'Online' : 'Offline' }),
        Cluster: clusterOf(director),
        Type: TYPES[director.type],
        Address: address(director),
        Services: servicesText(director.services) || '–',
        Version: director.version ?? '–',
        ...(director.description && { Description: director.description }),
      })}
      ${conditionNotice(condition, advice)}
      ${
        enrolment
          ? html`
              <section class="stack">
                <h2>Run these commands on the machine of ${name}</h2>
                ${setupCommands(enrolment)}
                <div>${button('I have saved them', forgetKey)}</div>
              </section>
            `
          : nothing
      }
      ${cluster ? trafficSection(traffic, [], 'Failed attempts') : nothing}
      <p class="empty muted">
        ${
          cluster
            ? html`It is changed only through its ${isPool(director) ? 'pool' : 'cluster'}, ${clusterOf(director)}.`
            : 'It gets traffic once it is in a cluster.'
        }
        <a href="/activity?object_type=Director&object=${name}">Show its activity</a>
      </p>
    `;
  }

  return {
    title: name,
    load: () => Promise.all([get(`/directors/${name}`), get(`/directors/${name}/traffic`, { gateways: 'all' })]),
    unsaved: () => enrolment && KEY_IS_SHOWN_ONCE,
    render,
  };
}

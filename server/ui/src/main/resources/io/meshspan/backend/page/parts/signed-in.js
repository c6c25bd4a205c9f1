// @ts-check
import {LitElement, html, css} from 'lit';
import {ask} from '../api.js';
import {base} from './base.js';
import {badge} from './stats.js';

/** Who has signed in, for the header. The index page loads this module only with single sign-on. */
class SignedIn extends LitElement {
  static properties = {user: {state: true}};
  static styles = [
    base,
    css`
      .user {
        display: flex;
        align-items: center;
        gap: var(--s2);
        margin: 0;
        white-space: nowrap;
      }
      bdi {
        max-width: 22ch;
        overflow: hidden;
        text-overflow: ellipsis;
      }
      @media (max-width: 640px) {
        :host {
          order: 2;
          flex-basis: 100%;
        }
        .user {
          padding-block: var(--s1);
        }
      }
    `,
  ];

  constructor() {
    super();
    /** @type {{name?: string, readOnly?: boolean, logoutUrl?: string}} */
    this.user = {};
  }

  async connectedCallback() {
    super.connectedCallback();
    this.user = await ask('/api/meshspan/user').catch(() => ({})); // each view shows why the backend does not respond
    this.hidden = !this.user.name;
  }

  render() {
    const {name, readOnly, logoutUrl} = this.user;
    if (!name) return '';
    return html`<p class="user small">
      <bdi title="Signed in as ${name}">${name}</bdi>${readOnly ? badge('Read-only', 'none') : ''}
      ${logoutUrl ? html`<a href=${logoutUrl} target="_self">Sign out</a>` : ''}
    </p>`;
  }
}
customElements.define('signed-in', SignedIn);

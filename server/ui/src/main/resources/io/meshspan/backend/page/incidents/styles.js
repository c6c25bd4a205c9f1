// @ts-check
// The styles of the list of incidents and of an incident's page.
import {css} from 'lit';

export const dialogStyles = css`
  dialog {
    width: min(440px, 92vw);
    padding: var(--s4);
    border: 1px solid var(--line);
    border-radius: var(--round);
    background: var(--panel);
    color: var(--ink);
    overflow-wrap: anywhere;
  }
  dialog::backdrop {
    background: #0007;
  }
  form,
  label {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s3);
  }
  label {
    gap: 2px;
  }
  h2 {
    font-size: var(--large);
    font-weight: 600;
  }
  .buttons {
    display: flex;
    justify-content: end;
    gap: var(--s2);
  }
  button[type='submit'] {
    background: var(--accent);
    color: var(--accent-ink);
  }
`;

export const incidentStyles = css`
  .panel,
  .title {
    overflow-wrap: anywhere;
  }
  silence-dialog,
  confirm-dialog {
    display: contents;
  }
  .title p {
    margin-top: 2px;
  }
  .title .pill {
    margin-right: var(--s1);
  }
  .actions,
  .links {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
  .columns,
  .columns > div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s3);
    align-content: start;
  }
  .columns {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  @media (max-width: 1100px) {
    .columns {
      grid-template-columns: minmax(0, 1fr);
    }
    .columns > div {
      display: contents;
    }
    .answer,
    .chart {
      order: -1;
    }
  }
  .fields {
    display: grid;
    grid-template-columns: 6.5em minmax(0, 1fr);
    gap: var(--s2) var(--s3);
    align-items: baseline;
  }
  .answer .fields {
    row-gap: var(--s3);
  }
  .fields dt {
    color: var(--muted);
  }
  .fields dd:not(.links) > * + * {
    margin-top: 6px;
  }
  .cause {
    font-size: 16px;
  }
  .cause code {
    font-size: 14px;
    font-weight: 700;
  }
  evidence-stack {
    margin-top: var(--s1);
  }
  .command span {
    display: inline-block;
  }
  .command {
    display: flex;
    align-items: start;
    justify-content: space-between;
    gap: var(--s2);
    padding: var(--s1) var(--s1) var(--s1) var(--s2);
    border-radius: 6px;
    background: var(--raised);
  }
  .command code {
    align-self: center;
    user-select: all;
  }
  .command copy-button {
    flex: none;
    max-width: 40%;
  }
  .fields a {
    text-decoration: underline;
  }
  .fields .links a {
    display: block;
    padding: 2px 10px;
    border: 1px solid var(--line);
    border-radius: 6px;
    text-decoration: none;
  }
  .links a:hover {
    background: var(--hover);
  }
  figcaption > :first-child {
    margin-right: var(--s2);
  }
  summary {
    cursor: pointer;
    line-height: 24px;
  }
  .findings details > :not(summary) {
    margin: 2px 0 0 var(--s4);
  }
  .silences li {
    display: flex;
    justify-content: space-between;
    align-items: baseline;
    gap: var(--s3);
    padding: 2px 0;
  }
  .silences button {
    flex: none;
  }
  @media (max-width: 640px) {
    .fields,
    .answer .fields {
      grid-template-columns: minmax(0, 1fr);
      row-gap: 0;
    }
    .fields dd + dt {
      margin-top: var(--s3);
    }
  }
`;

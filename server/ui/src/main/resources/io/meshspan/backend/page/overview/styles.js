// @ts-check
// The styles of the overview.
import {css} from 'lit';

export const overviewStyles = css`
  h1 .pill {
    margin-left: var(--s2);
  }
  h2 a:not(.small) {
    color: inherit;
  }
  h2 > * {
    margin-right: var(--s1);
  }
  h2 .small {
    font-weight: 400;
  }
  .verdict {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s3);
  }
  .verdict > * {
    flex: 1 1 480px;
    min-width: 0;
  }
  .verdict > :has(table) {
    flex-basis: 660px;
  }
  .card {
    container-type: inline-size;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
    align-content: start;
  }
  .card .stats {
    column-gap: var(--s5);
  }
  .card td .pill {
    min-width: 72px;
    margin-right: var(--s1);
    text-align: center;
  }
  .card td > a {
    color: inherit;
    font-weight: 600;
  }
  .card tr > :first-child {
    padding-left: 0;
  }
  .reason,
  .card h2 .reason a,
  .reason a {
    color: var(--muted);
    font-size: var(--small);
    font-weight: 400;
    white-space: normal;
  }
  .reason a {
    text-decoration: underline;
  }
  .trend {
    display: flex;
    align-items: center;
    justify-content: end;
    gap: var(--s2);
    white-space: nowrap;
  }
  .trend svg {
    width: 64px;
    height: 16px;
    overflow: visible;
  }
  .card .trend svg {
    width: clamp(36px, 14cqw - 50px, 150px);
    height: 20px;
    margin-left: 1cqw;
  }
  .trend svg:has([d='']) {
    display: none;
  }
  .trend path {
    fill: none;
    stroke: var(--series);
    stroke-width: 1.5;
    stroke-linecap: round;
    vector-effect: non-scaling-stroke;
  }
  .trend.error path {
    stroke: var(--error);
  }
  .trend span {
    min-width: 3em;
  }
  .card .trend svg:not(:has([d=''])) + span,
  td:last-child .trend span {
    min-width: 4.2em;
  }
  [aria-label='Newest requests'] a {
    text-decoration: underline;
    text-decoration-color: var(--field-line);
  }
  @media (min-width: 1000px) {
    .halves {
      grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    }
  }
  table td {
    vertical-align: middle;
    padding-block: 4px;
  }
  td:first-child {
    white-space: nowrap;
  }
  .name {
    display: block;
    max-width: min(16em, 40vw);
    overflow: hidden;
    text-overflow: ellipsis;
  }
  td + td {
    overflow-wrap: anywhere;
  }
  @media (max-width: 640px) {
    .trend svg {
      display: none;
    }
  }
`;

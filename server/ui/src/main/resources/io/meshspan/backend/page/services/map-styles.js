// @ts-check
// The styles of the map.
import {css} from 'lit';

export const mapStyles = css`
  :host {
    min-width: 0;
  }
  .scrolling {
    overflow-x: auto;
  }
  .clip {
    overflow: clip;
  }
  .drawing {
    position: relative;
    transform-origin: 0 0;
  }
  .edges {
    position: absolute;
    inset: 0;
  }
  .usual {
    --stroke: var(--shade-3);
  }
  .failing {
    --stroke: var(--error);
  }
  .lit {
    --stroke: var(--accent);
  }
  .line {
    fill: none;
    stroke: var(--stroke);
    pointer-events: none;
  }
  .line.failing {
    stroke-dasharray: 7 3;
  }
  marker path {
    fill: var(--stroke);
  }
  .reach {
    fill: none;
    stroke: transparent;
    stroke-width: 9;
    pointer-events: stroke;
  }
  .edge:focus-visible {
    outline: none;
  }
  .pointed .all {
    opacity: 0.25;
  }
  .box {
    position: absolute;
  }
  .face {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    height: 100%;
    padding: 0 8px;
    border: 1px solid var(--field-line);
    border-radius: 5px;
    background: var(--panel);
    color: var(--ink);
    line-height: 17px;
  }
  .face:hover {
    text-decoration: none;
  }
  :is(.database, .queue, .server) > .face {
    padding: 0 10px;
    border-radius: 16px;
    background: var(--raised);
  }
  .server > .face {
    border-style: dashed;
  }
  .in-focus > .face {
    background: var(--chosen);
  }
  .near > .face,
  .face:hover {
    border-color: var(--accent);
    box-shadow: 0 0 0 1px var(--accent);
  }
  .name {
    display: flex;
    align-items: center;
    font-size: 12.5px;
    font-weight: 600;
  }
  wbr {
    display: none;
  }
  .narrow wbr {
    display: inline;
  }
  .name bdi {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .figures {
    display: flex;
    gap: 7px;
    overflow: hidden;
    white-space: nowrap;
    font-size: 11.5px;
    color: var(--muted);
  }
  .figures .failing {
    color: var(--error);
    font-weight: 650;
  }
  .narrow .face {
    line-height: 14.5px;
  }
  .narrow .name bdi {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .narrow .figures {
    flex-wrap: wrap;
    gap: 0 6px;
  }
  .narrow .figures :nth-child(3) {
    flex-basis: 100%;
  }
  .narrow .badge {
    top: -21px;
  }
  .cause > .face {
    border-color: var(--error);
    box-shadow: 0 0 0 2px var(--error);
    background: var(--error-wash);
  }
  .affected > .face {
    border-color: var(--notice-line);
    background: var(--notice-wash);
  }
  .badge {
    position: absolute;
    top: -19px;
    right: 6px;
    height: 32px; /* 24 at the smallest scale */
    display: flex;
    align-items: center;
    font-size: 11px;
    font-weight: 600;
    color: var(--muted);
  }
  .badge :first-child {
    padding: 0 6px;
    border: 1px solid var(--field-line);
    border-radius: 8px;
    line-height: 13px;
    background: var(--panel);
  }
  .cause .badge :first-child {
    border-color: var(--error);
    background: var(--error);
    color: var(--panel);
  }
  .affected .badge :first-child {
    border-color: var(--notice-line);
    color: var(--ink);
  }
  .tip {
    position: fixed;
    z-index: 3;
    display: grid;
    max-width: min(340px, 48vw);
    padding: var(--s1) var(--s2);
    border-radius: 6px;
    background: var(--ink);
    color: var(--panel);
    font-size: var(--small);
    pointer-events: none;
    overflow-wrap: anywhere;
  }
`;

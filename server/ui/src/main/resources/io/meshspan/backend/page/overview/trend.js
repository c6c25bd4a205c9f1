// @ts-check
import {html} from 'lit';

/** A table's cell: a figure, with a sparkline that begins at 0. @param {number[]} values @param {string} text @param {boolean} [isBad] */
export function trend(values, text, isBad) {
  const most = Math.max(Number.MIN_VALUE, ...values);
  const path = values
    .map((value, index) => `${index > 0 ? 'L' : 'M'}${index} ${(1 - value / most).toFixed(2)}`)
    .join('');
  return html`<td class="number">
    <div class="trend ${isBad ? 'error' : ''}">
      <svg viewBox="0 0 ${Math.max(1, values.length - 1)} 1" preserveAspectRatio="none" aria-hidden="true">
        <path d=${path}></path></svg
      ><span>${text}</span>
    </div>
  </td>`;
}

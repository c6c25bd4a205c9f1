// @ts-check
// The state of the Traces page, as the API takes it.
import {selectionOf} from './heatmap.js';
import {formatTags, parseTags} from './tags.js';
import {apiDuration, parseDuration} from './time.js';

/** @typedef {Record<string, string>} State of the URL, all valid */

/** The parameters of the heatmap, which shows the whole range whatever is selected. @param {State} state */
export function filtersOf(state) {
  const {service, operation, q, family} = state;
  const nanos = (/** @type {string} */ text) => (text ? apiDuration(parseDuration(text) ?? 0) : '');
  return {
    service,
    operation,
    q,
    attribute: parseTags(state.tags),
    minDuration: nanos(state.minDuration),
    maxDuration: nanos(state.maxDuration),
    // These filters can name any span of a trace, not only its requests.
    spans: state.spans || (operation || state.tags || q || family ? 'all' : 'auto'),
  };
}

/** The parameters of the differences: the filters and the selected area. @param {State} state */
export function areaFiltersOf(state) {
  const area = selectionOf(state);
  return {
    ...filtersOf(state),
    areaFailed: state.failed && 'true',
    ...(area && {
      areaStart: state.since,
      areaEnd: state.until,
      areaMinDuration: apiDuration(area.shortest),
      areaMaxDuration: apiDuration(area.longest),
    }),
  };
}

/** The parameters of the list of traces. @param {State} state */
export const searchOf = state => ({
  ...areaFiltersOf(state),
  limit: state.limit,
  by: state.by,
  grouped: state.group === 'off' || state.by ? '' : 'true',
  sort: state.sort === 'duration' ? 'duration' : '',
});

/** The change of the URL that filters by a value. @param {{field: string, value: string}} difference @param {State} state @returns {State} */
export function filteringBy({field, value}, state) {
  if (field === 'name') return {operation: value};
  if (field === 'resource.service.name') return {service: value};
  const tag = formatTags(field === 'status' ? {error: 'true'} : {[keyOf(field)]: value});
  return {tags: `${state.tags} ${tag}`.trim()};
}

/** A field of TraceQL without its scope. @param {string} field */
export const keyOf = field => field.replace(/^(span|resource)?\./, '');

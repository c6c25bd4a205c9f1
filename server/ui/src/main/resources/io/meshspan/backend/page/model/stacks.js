// @ts-check
// The stack traces of a span, and their most useful frames.
import {textOf} from './attributes.js';

const JDK = /^(javax?|jdk|sun|com\.sun|scala|kotlinx?)\./;

/** Those that fill the stacks of services. Any other library is shown as the application's code. */
const LIBRARY =
  /^(jakarta|reactor|okhttp3|okio|feign|ch\.qos|io\.(meshspan\.(agent|api|sdk)|netty|opentelemetry|grpc|micrometer|vertx|undertow|lettuce)|com\.(codahale|yammer|zaxxer|fasterxml|google|mysql)|org\.(springframework|apache|eclipse|hibernate|jboss|glassfish|postgresql|slf4j|aspectj))\./;

const LONGEST_FRAME = 500;

/** Without the class loader and the module. */
const FRAME = /^\s*at (?:[^\s(]*\/(?=[a-z]))?([^\s(:]+)\.([^\s.(:]+)\(([^)]*)\)/;

/**
 * @param {any} trace of /api/meshspan/traces @param {string} spanId
 * @returns {Array<{title: string, text: string}>}
 */
export function stacksOf({spans, selfTimes = []}, spanId) {
  const isOwn = (/** @type {{spanId: string}} */ each) => each.spanId === spanId;
  const span = spans.find(isOwn);
  if (!span) return [];
  const thrown = [span, ...span.events].map(each => textOf(each, 'exception.stacktrace')).findLast(Boolean);
  const own = textOf(span, 'code.stacktrace') || thrown || selfTimes.find(isOwn)?.parts[0]?.stack;
  return [
    {title: 'Stack', text: own},
    {title: "Lock owner's stack", text: textOf(span, 'runtime.lock.owner.stacktrace')},
  ].filter(({text}) => text?.trim().includes('\n'));
}

/** The application's frames, from the innermost cause outwards. Falls back to the frames of libraries, as in a server. @param {string} stack */
export function ownFrames(stack) {
  const frames = stack
    .split(/^Caused by:/m)
    .reverse()
    .flatMap(cause => cause.split('\n'))
    .flatMap(line => {
      const [, type, method, place] = FRAME.exec(line.slice(0, LONGEST_FRAME)) ?? [];
      return type && !JDK.test(type) && !/\$\$|\$Proxy/.test(type)
        ? {type, name: `${type.replace(/.*\./, '')}.${method}`, place}
        : [];
    });
  const own = frames.filter(({type}) => !LIBRARY.test(type));
  return [...new Map((own.length > 0 ? own : frames).map(frame => [frame.name + frame.place, frame])).values()];
}

package io.meshspan.kotlin

import io.meshspan.api.core.TypedSpan
import io.opentelemetry.extension.kotlin.asContextElement
import java.util.concurrent.CompletableFuture
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.TimeoutCancellationException
import kotlinx.coroutines.withContext

/**
 * Calls [block] with the span as the current one, on whichever thread it resumes. The span ends
 * when [block] and the coroutines that it has launched are complete.
 *
 * Call it right after starting the span, before anything suspends. An exception is recorded and
 * rethrown. A cancellation is no failure, unless a timeout caused it.
 */
suspend fun <S : TypedSpan<S>, T> S.callSuspending(block: suspend CoroutineScope.(S) -> T): T {
  val span = this
  val done = CompletableFuture<Unit>()
  // Removes the span from this thread, where other coroutines would take it for their parent.
  callAsync<Unit, RuntimeException> { done }
  try {
    return withContext(span.context().asContextElement()) { block(span) }
  } catch (e: Throwable) {
    if (e !is CancellationException || e is TimeoutCancellationException) failed(e)
    throw e
  } finally {
    done.complete(Unit)
  }
}

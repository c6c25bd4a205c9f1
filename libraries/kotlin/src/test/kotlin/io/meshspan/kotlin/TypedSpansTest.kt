package io.meshspan.kotlin

import io.meshspan.api.Meshspan
import io.meshspan.api.raft.ElectionOutcome
import io.meshspan.api.raft.RaftAttributes
import io.meshspan.testing.MeshspanExtension
import io.opentelemetry.api.OpenTelemetry
import io.opentelemetry.api.trace.Span
import java.io.IOException
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeout
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.RegisterExtension

class TypedSpansTest {
  @JvmField @RegisterExtension val spans: MeshspanExtension = MeshspanExtension.create()
  private val raft = spans.meshspan().raft()

  private fun election() = spans.assertThat().raft().leaderElection()

  @Test
  fun `run needs no type argument, and ends the span`() {
    raft.leaderElection(7, "node-1").run { it.outcome(ElectionOutcome.WON) }

    election().hasOutcome(ElectionOutcome.WON).hasNotFailed()
  }

  @Test
  fun `run still takes a type argument`() {
    raft.leaderElection(7, "node-1").run<RuntimeException> { it.votesReceived(2) }

    election().hasVotesReceived(2)
  }

  @Test
  fun `run records and rethrows a checked exception`() {
    val failure = IOException("no route")

    assertThatThrownBy { raft.leaderElection(7, "node-1").run { throw failure } }.isSameAs(failure)
    election().hasFailed()
  }

  @Test
  fun `call returns the result`() {
    assertThat(raft.leaderElection(7, "node-1").call { "won" }).isEqualTo("won")
    election().hasTerm(7)
  }

  @Test
  fun `interleaved coroutines keep their own parents, on any thread`() {
    runBlocking {
      for (term in 1L..20) {
        launch {
          raft.leaderElection(term, "parent").callSuspending {
            yield()
            raft.leaderElection(term, "child").run {}
            withContext(Dispatchers.IO) { raft.leaderElection(term, "child").run {} }
            launch(Dispatchers.Default) {
              raft.leaderElection(term, "child").callSuspending { yield() }
            }
          }
          assertThat(Span.current().spanContext.isValid).isFalse()
        }
      }
    }

    for (term in 1L..20) {
      val parent =
        election().hasTerm(term).hasAttribute(RaftAttributes.RAFT_CANDIDATE_ID, "parent").isRoot()
      election().hasTerm(term).isChildOf(parent.span().spanContext).times(3)
    }
    assertThat(spans.meshspan().rejections()).isEmpty()
  }

  @Test
  fun `a timeout fails the span`() {
    assertThatThrownBy {
        runBlocking {
          raft.leaderElection(7, "node-1").callSuspending { withTimeout(1) { awaitCancellation() } }
        }
      }
      .hasMessageContaining("Timed out")

    election().hasFailed()
  }

  @Test
  fun `a cancelled span ends without failing`() {
    runBlocking {
      launch(start = CoroutineStart.UNDISPATCHED) {
          raft.leaderElection(7, "node-1").callSuspending { awaitCancellation() }
        }
        .cancel()
    }

    election().hasNotFailed()
  }

  @Test
  fun `without an SDK the block still runs`() {
    val off = Meshspan.of(OpenTelemetry.noop()).raft()

    assertThat(runBlocking { off.leaderElection(7, "node-1").callSuspending { 2 } }).isEqualTo(2)
  }
}

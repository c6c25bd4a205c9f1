package io.meshspan.instrumentation.web3j;

import java.util.concurrent.Callable;
import java.util.function.Consumer;
import net.bytebuddy.asm.Advice;
import org.web3j.abi.datatypes.Function;
import org.web3j.protocol.Web3jService;
import org.web3j.tx.Contract;
import org.web3j.tx.TransactionManager;

/** The code that the agent inlines into web3j. */
final class Web3jAdvice {
  private Web3jAdvice() {}

  static final class Send {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static Object onEnter(@Advice.This Web3jService service, @Advice.Argument(0) Object request) {
      return Web3jHooks.sending(service, request);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(
        @Advice.Enter Object sending,
        @Advice.Return Object result,
        @Advice.Thrown Throwable thrown) {
      Web3jHooks.sent(sending, result, thrown);
    }
  }

  static final class Transact {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static Consumer<Throwable> onEnter(
        @Advice.This Contract contract, @Advice.Argument(0) Function function) {
      return Web3jHooks.transacting(contract, function);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(@Advice.Enter Consumer<Throwable> entered, @Advice.Thrown Throwable thrown) {
      Web3jHooks.exit(entered, thrown);
    }
  }

  static final class Deploy {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static Consumer<Throwable> onEnter(@Advice.Argument(0) Contract contract) {
      return Web3jHooks.transacting(contract, null);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(@Advice.Enter Consumer<Throwable> entered, @Advice.Thrown Throwable thrown) {
      Web3jHooks.exit(entered, thrown);
    }
  }

  static final class Read {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static Consumer<Throwable> onEnter(
        @Advice.This Contract contract, @Advice.Argument(0) Function function) {
      return Web3jHooks.reading(contract, function);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(@Advice.Enter Consumer<Throwable> entered, @Advice.Thrown Throwable thrown) {
      Web3jHooks.exit(entered, thrown);
    }
  }

  static final class SignAndSend {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static Consumer<Throwable> onEnter(@Advice.This TransactionManager manager) {
      return Web3jHooks.signing(manager);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(@Advice.Enter Consumer<Throwable> entered, @Advice.Thrown Throwable thrown) {
      Web3jHooks.exit(entered, thrown);
    }
  }

  static final class RunAsync {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    @SuppressWarnings("UnusedVariable") // assigns the argument
    static void onEnter(@Advice.Argument(value = 0, readOnly = false) Callable<?> task) {
      task = Web3jHooks.inCurrentTrace(task);
    }
  }

  static final class HasAgent {
    @Advice.OnMethodExit(suppress = Throwable.class)
    @SuppressWarnings("UnusedVariable") // assigns the result
    static void onExit(@Advice.Return(readOnly = false) boolean hasAgent) {
      hasAgent = true;
    }
  }
}

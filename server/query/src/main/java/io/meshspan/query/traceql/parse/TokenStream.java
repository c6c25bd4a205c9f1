package io.meshspan.query.traceql.parse;

import io.meshspan.query.traceql.parse.Token.Kind;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** The tokens of a query. Throws {@link TraceQlException} for unexpected ones. */
public final class TokenStream {
  /** Avoids a stack overflow. */
  private static final int DEPTH = 200;

  private final String query;
  private final List<Token> tokens;
  private final Map<Set<String>, BitSet> holding = new HashMap<>();
  private int at;
  private int depth;

  public TokenStream(String query) {
    this.query = query;
    this.tokens = Lexer.tokens(query);
  }

  public Token peek() {
    return tokens.get(at);
  }

  boolean nextIs(String symbolOrWord) {
    return peek().is(symbolOrWord);
  }

  boolean nextIsOneOf(List<String> symbols) {
    return peek().kind() == Kind.SYMBOL && symbols.contains(peek().text());
  }

  boolean secondIs(String symbol) {
    return at + 1 < tokens.size() && tokens.get(at + 1).is(symbol);
  }

  Token second() {
    return tokens.get(Math.min(at + 1, tokens.size() - 1));
  }

  /** Whether the parentheses that start here contain {@code |} followed by one of these words. */
  boolean parenthesesHold(Set<String> afterBar) {
    return anyInParentheses(
        afterBar, i -> tokens.get(i).is("|") && tokens.get(i + 1).isOneOf(afterBar));
  }

  boolean parenthesesHoldOneOf(Set<String> words) {
    return anyInParentheses(words, i -> tokens.get(i).isOneOf(words));
  }

  /** Answers for all parentheses in one pass, since nested ones ask again. */
  private boolean anyInParentheses(Set<String> key, IntPredicate wanted) {
    return holding.computeIfAbsent(key, any -> parenthesesAround(wanted)).get(at);
  }

  private BitSet parenthesesAround(IntPredicate wanted) {
    BitSet around = new BitSet();
    Deque<Integer> open = new ArrayDeque<>(); // without those that are known to hold one
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.get(i).is("(")) {
        open.push(i);
      } else if (tokens.get(i).is(")")) {
        open.poll();
      } else if (wanted.test(i)) {
        open.forEach(around::set);
        open.clear();
      }
    }
    return around;
  }

  Token next() {
    Token token = tokens.get(at);
    if (token.kind() != Kind.END) {
      at++;
    }
    return token;
  }

  boolean accept(String symbolOrWord) {
    if (nextIs(symbolOrWord)) {
      at++;
      return true;
    }
    return false;
  }

  void expect(String symbol) {
    if (!accept(symbol)) {
      throw expected("\"" + symbol + "\"");
    }
  }

  /** Parses operands between operators of the same precedence, which are left-associative. */
  <T> T operations(List<String> operators, Supplier<T> operand, Operation<T> operation) {
    T left = operand.get();
    while (nextIsOneOf(operators)) {
      left = operation.of(next(), left, operand.get());
    }
    return left;
  }

  interface Operation<T> {
    T of(Token operator, T left, T right);
  }

  /** Returns the text from this position to the current token. */
  String textSince(int position) {
    return query.substring(position, peek().position()).strip();
  }

  void enter() {
    if (++depth > DEPTH) {
      throw error(peek(), "the query is nested more than " + DEPTH + " levels deep");
    }
  }

  void leave() {
    depth--;
  }

  public TraceQlException expected(String what) {
    return error(peek(), "expected " + what + ", not " + peek().shown());
  }

  TraceQlException error(Token where, String why) {
    return error(where.position(), why);
  }

  TraceQlException error(int position, String why) {
    return TraceQlException.at(position, query, why);
  }
}

package io.meshspan.query.series;

/** Binary operators. */
public enum Arithmetic {
  PLUS("+"),
  MINUS("-"),
  TIMES("*"),
  /** Division by zero is NaN. */
  DIVIDED("/");

  private final String sign;

  Arithmetic(String sign) {
    this.sign = sign;
  }

  /** The operator in a query. */
  public String sign() {
    return sign;
  }

  double of(double left, double right) {
    return switch (this) {
      case PLUS -> left + right;
      case MINUS -> left - right;
      case TIMES -> left * right;
      case DIVIDED -> right == 0 ? Double.NaN : left / right;
    };
  }
}

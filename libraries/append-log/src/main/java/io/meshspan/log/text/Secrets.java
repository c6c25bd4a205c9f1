package io.meshspan.log.text;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks credentials, tokens and the user of an email address with "…", and the literals of
 * statements with "?". Hosts, IDs, error codes and other numbers stay. A text may be truncated.
 *
 * <p>The time is linear in the text: each repetition is bounded, or is scanned only once.
 */
public final class Secrets {
  private static final String PASSWORD =
      "pass(?:word|wd|phrase)|pwd|secret|authorization|cookie"
          + "|(?:api|access|account|private|secret|subscription)[_.-]?key(?:[_.-]?id)?";

  /** These also occur in prose, and a ring or a ledger has tokens that are numbers. */
  private static final String TOKEN = "token|credentials?|signature|assertion|session[_.-]?id|jwt";

  /** A regular expression for the end of a credential's name. Use it without regard to case. */
  public static final String NAME = "(?:" + PASSWORD + "|" + TOKEN + ")";

  /** The quote may be escaped, as in JSON within JSON. */
  private static final String VALUE =
      "(?:(?<=\\\\\")[^\"\\\\\\n]++|(?<=\")(?:\\\\.|[^\"\\n])++|(?<=')[^'\\n]++"
          + "|[^\\s\"'`<{(\\[?=>](?:[^\\s\"'`<&,;)\\]]|[,;)\\]](?![\\s,.;)\\]`]|$|\\w{1,40}=))*+)";

  private static final String ASSIGNED =
      "\\\\?[\"']? {0,9}(?:=>?|:|%3D|(?<=\\w)>) {0,9}\\[?\\\\?[\"']?+";
  private static final String HAS_DIGIT = "(?=[^\\s\\d]{0,40}\\d)(?=[^\\sa-z]{0,40}[a-z])";

  /** Most texts contain none of a rule's words, which is much quicker to find out. */
  private record Rule(List<String> words, Pattern pattern) {
    static Rule of(String words, String regex) {
      return new Rule(List.of(words.split(",")), Pattern.compile(regex));
    }

    String apply(String text, String lowerCase, Function<MatchResult, String> replacement) {
      boolean mayMatch = words.stream().anyMatch(lowerCase::contains);
      return mayMatch ? pattern.matcher(text).replaceAll(replacement) : text;
    }
  }

  /** The first group of each stays, and the rest is masked. */
  private static final List<Rule> SECRETS =
      List.of(
          Rule.of("private", "(PRIVATE KEY-----)(?:\\s|\\\\n)*+[\\w+/=](?:[^-`\"]|-(?!-))*+"),
          // A URL's password may contain any character, but a port is no password.
          Rule.of(
              "://,jdbc:",
              "(://[^\\s:/\\[]{0,99}:(?!\\d{0,5}(?:[/,;?)\\s…]|$))|jdbc:oracle:\\w{1,9}:\\w{1,99}/)"
                  + "(?:[^\\s\"`]{1,300}(?=@)|[^\\s\"`…/,]{1,300}+(?=…))"),
          Rule.of("@", "(https?://)[\\w.~%-]++(?=@)|(?<=\\w:)[^\\s:]{1,99}(?=@tcp\\()"),
          // A header's value has several words.
          Rule.of(
              "authorization,cookie,slack",
              "(?i)(?=[abch])((?:authorization|cookie)"
                  + ASSIGNED
                  + "|hooks\\.slack\\.com/services/)(?:[^\\s\"'`\\]]|(?<=[;,]) (?=[\\w-]{1,40}=)"
                  + "|(?<=bearer|basic|digest|token|apikey|negotiate|sha256) |(?<==)\"[^\"\\n]*+\")++"),
          // password=x, token: x, --password x, and password 'x'
          Rule.of(
              "pass,pwd,secret,key,token,credential,signature,assertion,session,jwt,sig=,code=,auth=",
              "(?i)(?=[-?&;acjpst])((?:"
                  + PASSWORD
                  + "|[?&](?:key|sig|code|auth|pass)(?==))"
                  + ASSIGNED
                  + "(?!(?:yes|no|null)\\b)|(?:"
                  + TOKEN
                  + ")"
                  + ASSIGNED
                  + "(?!(?:-?\\d++|0x\\p{XDigit}{1,40})(?![\\w-])|(?<= )(?-i:[A-Z]?[a-z]{1,12} [a-z]))"
                  + "|(?<![\\w-])--[\\w-]{0,40}"
                  + NAME
                  + "(?: |\"?, ?\"?+)(?!-)|(?:pass(?:word|wd|phrase)|secret|token|api[ _-]?key)(?: is)? "
                  + "(?:[\"']|(?!0x)"
                  + HAS_DIGIT
                  + "))"
                  + VALUE),
          // Tokens that their scheme or prefix reveals.
          Rule.of(
              "bearer,basic,eyj,akia,asia,aiza,_,glpat,xox,sk-,hvs.",
              "\\b(?:((?i:bearer|basic) )(?![A-Z]?[a-z]{1,15}\\b|[A-Z]++\\b)[\\w.~+/=-]{8,}+"
                  + "|(?:eyJ|A[KS]IA(?=[A-Z\\d]{16})|AIza|gh[pousr]_|github_pat_|glpat-|xox[abeprs]-"
                  + "|[sr]k_(?:live|test)_|sk-(?=[\\w-]{20})|whsec_|hvs\\.)[\\w.=-]{10,}+)"),
          // With a port, or after a scheme, it is the address of a node.
          Rule.of(
              "@,%40",
              "(?<![\\p{L}\\d_.+-]|://)()[\\p{L}\\d_.+-]{1,64}(?=(?:@|%40)\\p{L}?[\\p{L}\\d.-]{0,250}?"
                  + "(?:\\.\\p{L}{2,}+(?![\\w-]|\\.\\w|:\\d)|\\p{L}…))"),
          // Databases quote the values that they reject.
          Rule.of(
              ")=(,contains (,is (",
              "(\\)=\\(|row contains \\(|key value is \\()"
                  + "(?:[^)\\n`]|\\)(?! already| is| conflicts|[.`]|$))++"),
          Rule.of(
              "entry ',value: ',near ',invalid input",
              "(Duplicate entry '|Incorrect \\w{1,9} value: '|to use near '"
                  + "|invalid input (?:syntax|value) for [\\w ]{1,40}: \")"
                  + "(?:[^'\"\\n`]|['\"](?! for | at |[\\s`;]|$))++"));

  private static final Pattern SECRET_KEY =
      Pattern.compile("(?i)(?:" + PASSWORD + ")$|\\bdb\\.(?:query|operation)\\.parameter\\.");

  /** A string ends where a truncated text does. */
  private static final String STRING =
      "(?<![\\w)?])[NEXnex]?'(?:''|\\\\'(?=\\w)|…(?=\\w)|[^'…])*+'?";

  private static final String QUOTED = "\"(?:\\\\.|[^\"\\n…])*+\"?";

  /** SQL up to its end or a stack frame, or else the document of a MongoDB command. */
  private static final Rule STATEMENT =
      Rule.of(
          "select,into,update,delete,user,role,where,values,call,exec,{",
          "\\b(?:(?i:select\\s(?=[^;]{0,200}?(?:\\sfrom\\s|\\('))|(?:insert|merge|upsert)\\sinto\\s"
              + "|update\\s\\S{1,99}\\sset\\s|delete\\sfrom\\s|(?:create|alter)\\s(?:user|role)\\s"
              + "|where\\s(?=[\\w.]{1,99}\\s?=))|(?:WHERE|VALUES|CALL|EXEC)\\b)(?:"
              + STRING
              + "|`\\w++`|[^;`\\n]|\\n(?!\\n|\\s{1,9}at |Caused by))*+"
              + "|(?=\\{)(?<=(?:dup key|[Qq]uery|[Ff]ilter|[Cc]ommand)[ :=]{1,3}|\\w\\(|(?=\\{ ?\"(?:find"
              + "|insert|update|delete|aggregate|count|distinct|\\$)))(\\{)(?= ?[\"']?[\\w$.]++[\"']? ?: ?[^a-z])(?:"
              + QUOTED
              + "|[^}`\\n]|}(?= ?[}\\]]|, ?(?:\\w{1,40}: ?)?[\"'{\\[]))*+");

  private static final String NAMES_AND_KEYS =
      "(\"(?:find\\w*+|insert|update|delete|aggregate|count|distinct)\" ?: ?\"\\w++\""
          + "|(?:\"[^\"\\n]*+\"|'[\\w$.]++')(?= ?:(?!:))";

  /** In SQL, double quotes enclose a name, unless they stand where a value does. */
  private static final String SQL_STRINGS =
      "|(?<=[=<>] ?|(?i:like|by) )\"\\w++\"(?=\\.))|"
          + STRING
          + "|\\$\\$[^$]*+(?:\\$\\$)?|(?<=[=<>] ?|(?i:like|identified by) )"
          + QUOTED;

  private static final String NUMBER = "\\b(?:\\d|\\p{XDigit}{8})[\\w.-]*+";
  private static final Pattern IN_DOCUMENT =
      Pattern.compile(NAMES_AND_KEYS + ")|" + STRING + "|" + QUOTED + "|" + NUMBER);
  private static final Pattern IN_SQL =
      Pattern.compile(NAMES_AND_KEYS + SQL_STRINGS + "|" + NUMBER);

  /** Prose and attributes may follow a statement, so only numbers that are operands are masked. */
  private static final Pattern IN_TEXT =
      Pattern.compile(
          "((?<!(?i:where|and|or|on|set|not)) [a-z_]++\\.[a-z_.]++=\\d++"
              + SQL_STRINGS
              + "|(?<=[=<>] ?-?|(?i:between|and) )\\d[\\w.-]*+(?! more)|(?<=[(,] ?-?)\\d[\\w.-]*+(?= ?[,)])");

  private static final Pattern ROW =
      Pattern.compile("(?i)\\b(?:values|in) ?\\((?:" + QUOTED + "|[^)\\n]|\\)(?=,))*+");
  private static final Pattern ROW_STRING = Pattern.compile(QUOTED);
  private static final Pattern REDIS_VALUES =
      Pattern.compile("(?s)^(AUTH |(?:[HMP]{0,2}SET\\w*+|[LR]PUSH|[SXZ]ADD|PUBLISH) \\S++ ).*");

  private Secrets() {}

  /** Masks a free text, such as an exception's message or a sentence that quotes one. */
  public static String mask(String text) {
    String lowerCase = text.toLowerCase(Locale.ROOT);
    String masked =
        STATEMENT.apply(
            text,
            lowerCase,
            it ->
                Matcher.quoteReplacement(
                    replace(it.group(1) == null ? IN_TEXT : IN_DOCUMENT, it.group())));
    for (Rule secret : SECRETS) {
      masked = secret.apply(masked, lowerCase, any -> "$1…");
    }
    return masked;
  }

  /** Masks the value of an attribute, whose key may show that it is a secret or a statement. */
  public static String mask(String key, String value) {
    if (SECRET_KEY.matcher(key).find()) {
      return "…";
    }
    // After its key, the value of a token is recognized as in any text.
    String masked = mask(key + "=" + (isStatement(key) ? withoutLiterals(value) : value));
    return masked.startsWith(key + "=") ? masked.substring(key.length() + 1) : "…";
  }

  /** Whether the attribute holds a database statement. */
  public static boolean isStatement(String key) {
    return key.endsWith("db.query.text") || key.endsWith("db.statement");
  }

  /** Replaces the strings, numbers and IDs of a statement in SQL, JSON or Redis's syntax. */
  public static String withoutLiterals(String statement) {
    boolean isDocument = statement.stripLeading().matches("(?s)(?:[{\\[]|db\\.)(?!\\W*+call ).*");
    return replace(
        isDocument ? IN_DOCUMENT : IN_SQL, REDIS_VALUES.matcher(statement).replaceFirst("$1?"));
  }

  /** Keeps the matches of the first group. */
  private static String replace(Pattern literal, String statement) {
    String masked = literal.matcher(statement).replaceAll(it -> it.group(1) == null ? "?" : "$1");
    return ROW.matcher(masked)
        .replaceAll(it -> Matcher.quoteReplacement(ROW_STRING.matcher(it.group()).replaceAll("?")));
  }
}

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
      "pass(?:word|wd|phrase|code)(?:_?hash|_?confirmation)?|pass(?<=(?:[_.\"']|db|store|key|require)pass)"
          + "|pw(?<=[_.]pw|bindpw)|pwd|secret|authorization|cookie|auth\\.user\\.info|client-key-data"
          + "|key(?<=(?:api|access|account|private|secret|subscription|signing|encryption|license|master|functions)"
          + "[_.-]?key)(?:[_.-]?(?:id|base))?";

  /** These also occur in prose, and a ring or a ledger has tokens that are numbers. */
  private static final String TOKEN = "token|credentials?|signature|assertion|session[_.-]?id|jwt";

  /** A regular expression for the end of a credential's name. Use it without regard to case. */
  public static final String NAME = "(?:" + PASSWORD + "|" + TOKEN + ")";

  /** The quote may be escaped, as in JSON within JSON. */
  private static final String VALUE =
      "(?:(?<=\\\\\")[^\"\\\\\\n]++|(?<=\")(?:\\\\.|[^\"\\n])++|(?<=')[^'\\n]++"
          + "|(?<=\\[)[^\\]\\n\"'`]++|(?<==)\\{[^{}\\n]++}|`\\w[^`\\s]*+`"
          + "|[^\\s\"'`<{(\\[?=>](?:[^\\s\"'`<&,;)\\]]|[,;)\\]](?![\\s,.;)\\]`]|$|\\w{1,40}=))*+)";

  /** A name and its value may be separate fields, or an XML element and its content. */
  private static final String ASSIGNED =
      "\\\\?[\"']?(?:[\\s,:]{1,9}(?:\\\\?\"|rejected )?value\\\\?\"?(?: ?[=:]|(?= \\[))"
          + "| \\w{1,9}=\"[^\"]{0,200}\">| {0,9}(?:=>?|:|%3D|(?<=\\w)>)) {0,9}\\[?\\\\?[\"']?+";

  /** Excludes a failure's reason, the name of a missing secret, and a parser's token. */
  private static final String NOT_PROSE =
      "(?!(?<![\"'])(?:yes|no|null)\\b|[\\w.-]{1,99}[\"'] not found|(?<=: )(?:[\\w.$]{1,99}Exception\\b"
          + "|(?:connect(?:ion)?|time(?:out|d)|read|unable|failed|invalid|expected|cannot|could|not|access"
          + "|permission|token) (?-i:[a-z(\\d]))|(?<=(?:pected|nized) token:? ')\\D{1,12}')";

  private static final String HAS_DIGIT = "(?=[^\\s\\d=]{0,40}\\d)(?=[^\\sa-z]{0,40}[a-z])";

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
                  + "(?:(?:[^\\s\"`]{1,300}|\"[^\"]{1,99}\")(?=@)|[^\\s\"`…/,]{1,300}+(?=…))"),
          Rule.of(
              "@",
              "(?<![a-z])((?:https?|rediss?|nats)://)[\\w.~%-]++(?=@)|(?<=\\w:)[^\\s:]{1,99}(?=@tcp\\()"),
          // Chat services have their key in the path.
          Rule.of(
              "hook,/bot",
              "(?=[/h])(hooks\\.slack\\.com/\\w++/|/api/webhooks/\\d++/|/webhookb2/|/bot\\d++:)[\\w/@-]++"),
          // A header's value has several words.
          Rule.of(
              "authorization,cookie",
              "(?i)(?=[ac])((?:authorization|cookie)"
                  + ASSIGNED
                  + ")(?:[^\\s\"'`\\]]|(?<=[;,]) (?=[\\w-]{1,40}=)"
                  + "|(?<=bearer|basic|digest|token|apikey|negotiate|sha256) |(?<==)\"(?![\\s,\\]}])[^\"\\n]*+\")++"),
          // password=x, token: x, --password x, and password 'x'
          Rule.of(
              "pass,pw,secret,key,token,credential,signature,assertion,session,jwt,sig=,code=,auth,appid=",
              "(?i)(?=-|[acjkpst][aeiloprsuw])((?:"
                  + PASSWORD
                  + "|(?<=[?&]|query=)(?:key|sig|code|auth|pass|appid)(?==))"
                  + (ASSIGNED + "|(?:" + TOKEN + ")" + ASSIGNED)
                  + "(?!(?:-?\\d++|0x\\p{XDigit}{1,40})(?![\\w-])|(?<= )(?-i:[A-Z]?[a-z]{1,12} [a-z]))"
                  + "|(?<![\\w-])-[\\w-]{0,40}"
                  + NAME
                  + "(?: |\"?, ?\"?+)(?!-)|(?:pass(?:word|wd|phrase)|secret|token|api[ _-]?key|(?<=bind)pw)(?: is)? "
                  + "(?:[\"']|(?!0x)"
                  + HAS_DIGIT
                  + "))"
                  + NOT_PROSE
                  + VALUE),
          // Commands of Redis, SMTP, SQL, curl and mysql.
          Rule.of(
              "auth,identified,-u,mysql",
              "(?=[AUcmu])(AUTH(?:[\"'`],? [\"'`]|\\), params[:=] ?\\[| (?:PLAIN|LOGIN|XOAUTH2) (?=\\S{12}))"
                  + "|(?i:user \\S{1,99} identified by) (?![?'])|curl[^\\n]{0,200}? (?:-u|--user),? ['\"]?[\\w.@-]++:"
                  + "|mysql(?:dump|admin)?,? [^\\n]{0,200}?(?<= )-p)(?:[^\\s\"'`\\],;]|[\"'`],? [\"'`])++"),
          Rule.of(
              "loginmodule,jaas",
              "( user_[\\w.-]++=\"|not specified for key '(?!null'))[^\"'\\n]++"),
          // Tokens that their scheme or prefix reveals.
          Rule.of(
              "bearer,basic,eyj,akia,asia,aiza,_,glpat,xox,sk-,hvs.",
              "\\b(?:((?i:bearer|basic) )(?![A-Z]?[a-z]{1,15}\\b|[A-Z]++\\b)[\\w.~+/=-]{8,}+"
                  + "|(?:eyJ|A[KS]IA(?=[A-Z\\d]{16})|AIza|gh[pousr]_|github_pat_|glpat-|xox[abeprs]-"
                  + "|[sr]k_(?:live|test)_|sk-(?=[\\w-]{20})|whsec_|hvs\\.)[\\w.=-]{10,}+)"),
          // A node has a port, a scheme, a numbered or internal host, or a Kerberos realm.
          Rule.of(
              "@,%40",
              "(?<![\\p{L}\\d_.+-]|://(?![^\\s:]{1,99}:…@))()[\\p{L}\\d_.+-]{1,64}+(?<!\\bgit)(?=(?:@|%40)"
                  + "(?!(?!mail|mx)[a-z][a-z\\d-]{0,60}\\d\\.[\\w-]{4,}+\\.\\w|(?<![A-Z]\\d?@)[A-Z][A-Z\\d.-]++(?![a-z]))[\\p{L}\\d.-]{0,250}?"
                  + "(?:\\.(?!(?:local(?:domain)?|internal|svc|prod|staging)\\b)\\p{L}{2,}+(?![\\w-]|\\.\\w|:\\d)|\\p{L}…))"),
          // Databases quote the values that they reject.
          Rule.of(
              ")=(,contains (,is (",
              "(\\)=\\(|row contains \\(|key value is \\()"
                  + "(?:[^)\\n`]|\\)(?! already| is| conflicts|[.`]|$))++"),
          Rule.of(
              "entry ',value: ',value ',near '",
              "(?=[DITct])(Duplicate entry '|(?:Incorrect \\w{1,9}|Truncated) value: '|converting the \\w{1,9} value '|to use near ')"
                  + "(?:[^'\\n`]|`\\w++`|'(?! for | at | to |[\\n`;.]|$))++"),
          Rule.of(
              "invalid input,parameter",
              "(?=[=bi])(invalid input (?:syntax|value) for [\\w ]{1,40}: \""
                  + "|binding parameter [^\\n-]{1,40}- \\[|==> Parameters: )"
                  + "(?:[^\"\\]\\n`]|[\"\\]](?![\\s`;]|$))++"));

  private static final Pattern SECRET_KEY =
      Pattern.compile("(?i)(?:" + PASSWORD + ")$|\\bdb\\.(?:query|operation)\\.parameter\\.");

  /** A string ends where a truncated text does. */
  private static final String STRING =
      "(?<![\\w)?])[NEXnex]?'(?:''|\\\\'(?=\\w)|…(?=\\w)|[^'…])*+'?";

  private static final String QUOTED = "\"(?:\\\\.|[^\"\\n…])*+\"?";

  /** SQL up to its end or a stack frame, or a MongoDB command. A count or a quote is no table. */
  private static final Rule STATEMENT =
      Rule.of(
          "select,into,update,delete,user,role,where,values,call,exec,{",
          "(?=[{CDEIMSUVWAacdimsuw])(?:\\b(?:(?i:select\\s(?=[^;]{0,200}?(?:\\sfrom\\s(?![\\d'])|\\('))"
              + "|(?:(?:insert|merge|upsert)\\sinto|delete\\sfrom)\\s(?!\\d|(?:\\w{1,20} )?')"
              + "|update\\s\\S{1,99}\\sset\\s|(?:create|alter)\\s(?:user|role)\\s"
              + "|where\\s(?=[\\w.]{1,99}\\s?=))|(?:WHERE|VALUES|CALL|EXEC)\\b)(?:"
              + STRING
              + "|`\\w++`|[^;`\\n]|\\n(?!\\n|\\s{1,9}at |Caused by))*+"
              + "|(?=\\{)(?<=(?:dup key|[Qq]uery|[Ff]ilter|[Cc]ommand)[ :=]{1,3}|\\w\\(|(?=\\{ ?\"(?:find"
              + "|insert|update|delete|aggregate|count|distinct|\\$)))(\\{)(?= ?[\"']?[\\w$.]++[\"']? ?: ?[^a-z])(?:"
              + QUOTED
              + "|[^}`\\n]|}(?= ?[}\\]]|, ?(?:\\w{1,40}: ?)?[\"'{\\[]))*+)");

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
          "(?=[ '\"$\\d]|\\w')(?:( (?=[a-z_]++\\.)(?<!(?i:where|and|or|on|set|not) )[a-z_.]++=\\d++"
              + SQL_STRINGS
              + "|(?<=[=<>] ?-?|(?i:between|and) )\\d[\\w.-]*+(?! more)|(?<=[(,] ?-?)\\d[\\w.-]*+(?= ?[,)]))");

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
    // A single argument of a command may be the value of the option before it.
    if (SECRET_KEY.matcher(key).find()
        || (key.endsWith("command_args") && !value.matches("(?s)[\\[-].*"))) {
      return "…";
    }
    // After its key, the value of a token is recognized as in any text.
    String masked = mask(key + "=" + (isStatement(key) ? withoutLiterals(value) : value));
    masked = masked.startsWith(key + "=") ? masked.substring(key.length() + 1) : "…";
    return masked.equals(value) || !key.matches("(?i).*" + NAME) ? masked : "…";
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

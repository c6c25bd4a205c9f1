package io.meshspan.log.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All secrets are made up. In the examples, «» encloses what is masked. */
final class SecretsTest {
  static String[] secrets() {
    return """
    login failed for «anna»@example.com at jdbc:postgresql://db:5432/shop?password=«hunter2»&ssl=true
    GET /users/«anna.o+x»%40example.co.uk failed 3 times, to <«jürgen»@example.de>.
    No account for «anna»@exam…
    amqp://app:«p@ss/w#rd»@mq-1:5672/orders refused
    redis://:«hunter2»@cache:6379 and mongodb://app:«12ab»@a:27017,b:27017/shop
    cannot reach postgres://app:«hunt…»
    https://«0a1b2c3d»@errors.example.com/4 and app:«hunter2»@tcp(db:3306)/shop
    jdbc:oracle:thin:scott/«tiger»@db:1521/shop
    Server=db;User Id=sa;Pwd=«hun;ter2»;Encrypt=true
    PlainLoginModule required username="app" password="«two words»";
    {"user":"app","clientSecret":"«a\\"b»","code":401}
    body {\\"api_key\\":\\"«abc def»\\",\\"code\\":401}
    Config(dbPassword=«123456», port=5432) and <password>«swordfish»</password>
    DB_PASSWORD: «swordfish» was rejected, AWS_SECRET_ACCESS_KEY=«ab/cd+ef»
    psql --password «swordfish» --port 5432, with password '«sword fish»', token «a1b2c3d4»
    [java, --db-password, «swordfish», --port, 80] ["--token","«a b»"]
    invalid token: «abcdef»
    the password is «hunter2»
    Authorization: «Bearer abc.def» gave HTTP 401
    headers [Authorization:"«Basic YTpi»", Accept:"*/*"]
    Authorization: «token madeup» gave HTTP 401
    Cookie: «a=b; sid=c» on web-1
    sent Bearer «abc123def456» and Basic «YWRtaW46aHVudGVy»
    https://s3.example.com/a?X-Amz-Signature=«0a1b2c»&access_token=«abcdef»&key=«k»&page=2
    /next?to=%2Fa%3Fpassword%3D«hunter2»
    expired: «eyJhbGciOiJub25lIn0.eyJzdWIiOiJhIn0.c2ln» at node-1
    «AKIAMADEUPMADEUP0000», «ghp_madeUpMadeUp00», «sk_live_madeUp000000», «xoxb-0-0-madeUpMadeUp»
    POST https://hooks.slack.com/services/«T0/B0/madeUp» failed
    -----BEGIN PRIVATE KEY-----« MIIE+made/Up= »-----END PRIVATE KEY-----
    Detail: Key (name)=(«Anna (Jr)») already exists.
    Detail: Failing row contains («7, Anna, null»).
    Duplicate entry '«O'Hara»' for key 'users.name'
    invalid input syntax for type integer: "«Anna»"
    for the right syntax to use near '«'Anna' AND `pw` = 'swordfish'»' at line 1
    Truncated value: '«Anna»'. Failed when converting the nvarchar value '«Anna»' to data type int
    binding parameter (2:VARCHAR) <- [«two words»]
    ==> Parameters: «Anna(String), 7(Integer)»
    SQL [ALTER USER app IDENTIFIED BY «swordfish»]; ORA-01031
    jdbc:oracle:thin:scott/«"two words"»@//db:1521/shop
    jdbc:sqlserver://db:1433;password=«{a;b=c}»;encrypt=true
    redis://«swordfish»@cache:6379 and smtp://«anna»%40example.com:«swordfish»@mail:587
    unknown command `HELLO`, with args beginning with: `3`, `AUTH`, `«default`, `swordfish»`
    command: (AUTH), params: [«swordfish»], after AUTH PLAIN «AGFubmEAbWFkZVVw»
    https://api.telegram.org/bot12:«madeUp/send» and https://discord.com/api/webhooks/12/«madeUp»
    headers [Authorization:"«Basic YQ==»", Accept:"*/*"]
    on field 'password': rejected value [«two words»]; codes [Size]
    <property name="password" value="«swordfish»"/> {"name":"DB_PASSWORD","value":"«swordfish»"}
    <wsse:Password Type="PasswordText">«swordfish»</wsse:Password>
    PlainLoginModule required user_admin="«swordfish»"; not specified for key '«fish»' in JAAS config
    DB_PASS=«swordfish» SECRET_KEY_BASE=«abc» LICENSE_KEY=«abc» basic.auth.user.info = «app:swordfish»
    {"password":"«no more»","passwordHash":"«abc»"} password=«`swordfish`»
    curl -u app:«swordfish» https://web; mysql -h db -p«swordfish»; keytool -storepass «swordfish»
    Failed to select id from users where lower(name) = ? for «ANNA»@EXAMPLE.COM, «bo»@mail1.example.com
    """
        .split("\n");
  }

  @ParameterizedTest
  @MethodSource("secrets")
  void secretsAreMaskedAndTheRestStays(String example) {
    String expected = example.replaceAll("«[^»]*»", "…");

    assertThat(Secrets.mask(example.replaceAll("[«»]", "")).replace("……", "…")).isEqualTo(expected);
    assertThat(Secrets.mask(expected).replace("……", "…")).isEqualTo(expected);
  }

  static String[] literals() {
    return """
    bad SQL grammar [select a from t1 where b = «'O''Hara'» and c=«4711»]; SQLState 42703
    INSERT INTO t ("a", b) VALUES («"Anna"», «12.5», now(), «N'x;y'») [23505-200]
    update `t` set `a` = «"Anna"» where t.id in («1»,«2», «3») failed 172 of 186 times
    `SELECT * FROM t WHERE u.ssn=«123456789» AND a LIKE «'An»…` on 'db-1' since 12:00
    SELECT a FROM t WHERE b BETWEEN «10» AND «20», tenant.id=42
    SELECT "a"."b" FROM "a" JOIN "c" ON "a"."id" = "c"."id" WHERE d = «'it\\'s'»
    ALTER USER app IDENTIFIED BY «'swordfish'»
    E11000 duplicate key error index: name_1 dup key: { name: «"Anna"», n: «7» }, code: 11000
    failed: {"find": "users", "filter": {"name": {"$in": [«"Anna"», «"Bo"»]}, "pin": «1234»}} on db:27017
    db.users.find({name: «'Anna'»}) timed out after 30 s
    """
        .split("\n");
  }

  @ParameterizedTest
  @MethodSource("literals")
  void statementsInATextLoseTheirLiterals(String example) {
    assertThat(Secrets.mask(example.replaceAll("[«»]", "")))
        .isEqualTo(example.replaceAll("«[^»]*»", "?"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Connection to db-1.example.com:5432 refused: SQLSTATE 08001, ORA-12541, HTTP 503",
        "pekko://shop@node-1.example.com:2551 and shop@node-2.example.com:2551 are unreachable",
        "node@10.0.0.1, Pool@1a2b3c, left-pad@1.3.0, at java.base@17.0.1/java.lang.Thread.run",
        "http://[::1]:8080/a and http://web:8080/a?page=2 and http://web:80…",
        "Access denied for user 'app'@'10.0.0.7' (using password: YES)",
        "password authentication failed for user \"app\"",
        "Cannot refresh the token: Connection refused. Bearer token is missing, Basic authentication",
        "replication.hot.token=-9223372036854775808 sessionid = 0x100000a input_tokens=17",
        "column \"x\" does not exist, where 3 of 5 (60 %) calls go to 'db-1'",
        "anna@EXAMPLE.COM and hdfs/nn1.example.com@CORP.EXAMPLE.COM are not in the database",
        "rabbit@mq.default.svc.cluster.local, emqx@node1.example.com, cart@shop.prod, git@example.com",
        "Could not delete from 'orders-4', insert into queue 'a' or select one from 3 of 'b'",
        "Cannot fetch secret: timeout after 5 s, reset password: Connection refused",
        "No credentials: java.net.ConnectException: refused; Invalid signature: expected 3",
        "secret \"db-login\" not found; Unexpected token: '}'; committed token count=3",
        "compaction pass: 3, bypass=true, the job identified by name",
        "{\"error\":\"invalid_grant\",\"status\":400}",
        "trace 4bf92f3577b34da6a3ce929d0e0e4736, key=orders-4, task-1234567890123456789012345"
      })
  void whatAnEngineerNeedsStays(String text) {
    assertThat(Secrets.mask(text)).isEqualTo(text);
  }

  @Test
  void aStatementEndsBeforeTheStack() {
    assertThat(Secrets.mask("select a\nfrom t\nwhere b = 'x'\n\tat A.b(A.java:7)\nCaused by: n=3"))
        .isEqualTo("select a\nfrom t\nwhere b = ?\n\tat A.b(A.java:7)\nCaused by: n=3");
  }

  @Test
  void anAttributesKeyShowsWhatItsValueIs() {
    assertThat(Secrets.mask("db.password", "two words")).isEqualTo("…");
    assertThat(Secrets.mask("http.request.header.x-api-key", "[abc]")).isEqualTo("…");
    assertThat(Secrets.mask("db.query.parameter.0", "Anna")).isEqualTo("…");
    assertThat(Secrets.mask("refresh_token", "abcdef")).isEqualTo("…");
    assertThat(Secrets.mask("x-auth-token", "[\"abc\",\"def\"]")).isEqualTo("…");
    assertThat(Secrets.mask("replication.hot.token", "-42")).isEqualTo("-42");
    assertThat(Secrets.mask("url.query", "key=abc&page=2")).isEqualTo("key=…&page=2");
    assertThat(Secrets.mask("process.command_args", "swordfish")).isEqualTo("…");
    assertThat(Secrets.mask("process.command_args", "-Xmx2g")).isEqualTo("-Xmx2g");
    assertThat(Secrets.mask("user.email", "anna@example.com")).isEqualTo("…@example.com");
    assertThat(Secrets.mask("db.statement", "{\"name\": \"Anna\"}")).isEqualTo("{\"name\": ?}");
    assertThat(Secrets.mask("db.statement", "SET cart:7 Anna")).isEqualTo("SET cart:? ?");
    assertThat(Secrets.mask("db.statement", "AUTH swordfish")).isEqualTo("AUTH ?");
    assertThat(Secrets.mask("server.address", "db-1")).isEqualTo("db-1");
  }

  /** A quadratic pattern would take minutes, and a recursive one would overflow the stack. */
  @ParameterizedTest
  @Timeout(60)
  @ValueSource(
      strings = {
        "a",
        "1",
        " ",
        "\n",
        "'",
        "\"",
        "\\\"",
        "a.",
        "a@",
        "://a:",
        "password=",
        "token ",
        "--",
        "select ",
        "in (",
        "({a",
        "({a:1",
        "$$",
        "eyJ",
        "sk-",
        ")=(",
        "cookie:",
        "bearer ",
        "curl -u",
        "mysql ",
        "AUTH' '",
        " a.a"
      })
  void theTimeIsLinear(String part) {
    String text = part.repeat(50_000 / part.length());

    for (String start : new String[] {"", "WHERE a='", "WHERE a=", "query {a:1"}) {
      assertThat(Secrets.mask("db.statement", start + text + " pwd=hunter2"))
          .doesNotContain("ter2");
      assertThat(Secrets.mask(start + text + " pwd=hunter2")).doesNotContain("ter2");
    }
  }
}

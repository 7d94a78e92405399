// runner: computes
import test from 'ava'
import { readLogin } from '../../../src/base/sasl/jaas.js'

const file = `
// Users of this server
Server {
  org.apache.zookeeper.server.auth.DigestLoginModule required
  user_super="adminsecret"
  user_bob="a \\"quoted\\" {secret};" /* with signs */
  user_eve=plain;
};
Client {
  org.apache.zookeeper.server.auth.DigestLoginModule REQUIRED username="bob" password="bobsecret";
};
Krb {
  com.sun.security.auth.module.Krb5LoginModule required
    useKeyTab=true keyTab="/etc/zk.keytab" storeKey=true useTicketCache=false principal="zookeeper/host1@EXAMPLE.COM";
};`

test('a section has users, an own name, or a key for Kerberos', (t) => {
  const server = readLogin(file, 'jaas.conf', 'Server')!
  t.deepEqual(
    [...server.users],
    [
      ['super', 'adminsecret'],
      ['bob', 'a "quoted" {secret};'],
      ['eve', 'plain'],
    ],
  )
  t.is(server.place, 'jaas.conf:4')
  t.deepEqual(readLogin(file, 'jaas.conf', 'Client')!.own, { username: 'bob', password: 'bobsecret' })
  t.deepEqual(readLogin(file, 'jaas.conf', 'Krb')!.kerberos, {
    keytab: '/etc/zk.keytab',
    principal: 'zookeeper/host1@EXAMPLE.COM',
    isOptional: false,
  })
  t.is(readLogin(file, 'jaas.conf', 'QuorumServer'), undefined)
})

const digest = 'org.apache.zookeeper.server.auth.DigestLoginModule required'
const krb = (flag: string) =>
  `com.sun.security.auth.module.Krb5LoginModule ${flag} keyTab="k" principal="zk/h@R";`

/** The users of the section `Server`, as `NAME:PASSWORD`. */
const usersOf = (text: string, propertyOf?: (name: string) => string | undefined): string[] =>
  [...readLogin(text, 'j', 'Server', propertyOf)!.users].map((pair) => pair.join(':'))

test('texts are read as Java reads them', (t) => {
  const values: [string, string][] = [
    ['"\\101\\60\\477\\8"', "A0'78"],
    ['"\\a\\b\\f\\n\\r\\t\\v\\x\\\\"', '\x07\b\f\n\r\t\vx\\'],
    ['"a//b /*c*/ #d"', 'a//b /*c*/ #d'],
    ['"it\'s"', "it's"],
    ['"no closing quote', 'no closing quote'],
    ['"two\\\nlines"', 'two\nlines'],
    ['""', ''],
    ['a-b_c.d*e$f', 'a-b_c.d*e$f'],
    ['"${home}/x${/}y"', '/root/x/y'],
    ['"${{home}} $home ${home"', '${{home}} $home ${home'],
  ]
  const propertyOf = (name: string) => ({ home: '/root', '/': '/' })[name]
  for (const [written, value] of values)
    t.deepEqual(usersOf(`"Server" { ${digest} // all\n user_a = ${written}\n; };`, propertyOf), [
      `a:${value}`,
    ])
})

test('Kafka’s login modules have users, too, and of several modules all have', (t) => {
  const [plain, scram] = ['plain.Plain', 'scram.Scram'].map(
    (name) => `org.apache.kafka.common.security.${name}LoginModule`,
  )
  t.deepEqual(usersOf(`Server { ${plain} required username="x" password="y" user_ann="1"; };`), ['ann:1'])
  const several = `Server { ${plain} sufficient user_ann="1" user_bob="1"; ${scram} optional user_bob="2"; ${digest} user_eve="3"; };`
  t.deepEqual(usersOf(several), ['ann:1', 'bob:2', 'eve:3'])
})

test('a login ends with the first sufficient module, and a key that is optional may fail', (t) => {
  const read = (modules: string) => readLogin(`Server { ${modules} };`, 'j', 'Server')
  const own = (name: string) => `username="${name}" password="p";`
  t.is(read(`${digest} ${own('ann')} ${digest} ${own('bob')}`)?.own?.username, 'ann')
  const passwords = `${digest.replace('required', 'sufficient')} user_ann="1";`
  t.is(read(`${passwords} ${krb('required')}`)?.kerberos, undefined)
  t.is(read(`${krb('required')} ${passwords}`)?.kerberos?.isOptional, false)
  for (const flag of ['optional', 'SUFFICIENT']) {
    t.is(read(`${krb(flag)} ${passwords}`)?.kerberos?.isOptional, true)
    t.is(read(krb(flag))?.kerberos?.isOptional, false)
  }
  t.is(read(''), undefined)
})

test('a mistake is reported with its line and what was expected, and without passwords', (t) => {
  const mistakes: [string, string | RegExp][] = [
    [`Server {\n ${digest}\n user_bob="secret"\n}`, 'j:4: found "}"; expected an option or ;'],
    [`Server {\n ${digest}\n user_bob "secret";\n};`, 'j:3: found a text; expected ='],
    [`Server {\n ${digest}\n user_bob secret;\n};`, 'j:3: found a word; expected ='],
    [`Server {\n ${digest} user_bob="secret;\n};`, 'j:2: a string has no closing quote'],
    [
      `Server {\n ${digest} user_bob=se/cret;\n};`,
      'j:2: found / outside a string; expected double quotes around it',
    ],
    [
      `Server {\n ${digest} user_bob='secret';\n};`,
      "j:2: found ' outside a string; expected double quotes around it",
    ],
    [`Server {\n ${digest};\n}`, 'j: found the end of the file; expected ;'],
    [
      `Server {\n a.Module user_bob="secret";\n};`,
      'j:2: found "user_bob"; expected required, requisite, sufficient, optional',
    ],
    [`Server {\n a.Module optional;\n};`, /^j:2: a\.Module is not supported; expected org\.apache\./],
    [
      `Server {\n ${digest};\n a.Module required;\n};`,
      /^j:3: a\.Module is not supported; .* or com\.sun\.security\.auth\.module\.Krb5LoginModule$/,
    ],
    [`Server {\n ${digest} username="bob";\n};`, 'j:2: password is missing; expected password="..."'],
    [`Server { ${digest}; };\nServer { ${digest}; };`, 'j:2: there is a second section Server'],
    [
      `Server { ${digest} user_bob="\${secret}"; };`,
      "j:1: user_bob: Java's system property secret is not set; expected -Dsecret=… in SERVER_JVMFLAGS, or its value in place of ${secret}",
    ],
  ]
  for (const [text, message] of mistakes)
    t.throws(() => readLogin(text, 'j', 'Server'), { name: 'JaasError', message })
})

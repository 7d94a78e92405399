/** FFI bindings to the system's GSS-API library (RFC 2744), for SASL with Kerberos. Loaded only if Kerberos is configured. */
import { existsSync } from 'node:fs'
import { SaslError } from '../../sasl/exchange.js'

/** A pointer of the library's, or null. */
export type Pointer = unknown
type OutParameter<T> = [T]
interface GssBuffer {
  length: number | bigint
  value: Pointer
}

/** The mechanism 1.2.840.113554.1.2.2, encoded. */
const kerberos = Uint8Array.of(0x2a, 0x86, 0x48, 0x86, 0xf7, 0x12, 0x01, 0x02, 0x02)

const file = process.platform === 'darwin' ? 'libgssapi_krb5.dylib' : 'libgssapi_krb5.so.2'
/** Bits of a result that mean failure, and the one for an unfinished establishment. */
const failures = 0xffff_0000
const continueNeeded = 1
/** `GSS_C_INITIATE`, `GSS_C_ACCEPT` and `GSS_C_MUTUAL_FLAG` */
const initiates = 1
const accepts = 2
const mutual = 2

/** `KRB5KDC_ERR_S_PRINCIPAL_UNKNOWN` */
const unknownServer = 0x96c7_3a07

/** The realm has no server of this name. */
export class UnknownServer extends SaslError {}

export class GssLibrary {
  private constructor(
    private readonly call: Readonly<Record<string, (...args: unknown[]) => number>>,
    private readonly callAsync: (name: string, ...args: unknown[]) => Promise<number>,
    private readonly bytesAt: (pointer: Pointer, length: number) => Uint8Array,
    private readonly realm: string | undefined,
  ) {}

  /**
   * Throws {@link SaslError} if the library, or the package that calls it, isn't installed. @param javaProperties of which
   * `java.security.krb5.conf` and `java.security.krb5.realm` count
   */
  static async load(javaProperties: Readonly<Record<string, string>> = {}): Promise<GssLibrary> {
    // Bundlers leave it out: it is a binary, which few users install.
    const { default: koffi } = await import(/* webpackIgnore: true */ 'koffi').catch((error: Error) => {
      const isMissing = 'code' in error && error.code === 'ERR_MODULE_NOT_FOUND'
      const fault = isMissing ? 'install it with npm install koffi' : `it can't be loaded: ${error.message}`
      throw new SaslError(`Kerberos needs the package koffi; ${fault}`)
    })
    const configuration = javaProperties['java.security.krb5.conf']
    if (configuration !== undefined) {
      if (!existsSync(configuration))
        throw new SaslError(`java.security.krb5.conf is "${configuration}", which doesn't exist`)
      // The library reads it for each context.
      process.env['KRB5_CONFIG'] = configuration
    }
    let library: ReturnType<typeof koffi.load>
    try {
      library = koffi.load(file)
    } catch {
      throw new SaslError(`Kerberos needs the library ${file}; install it (Debian: libgssapi-krb5-2)`)
    }
    const buffer = koffi.struct({ length: 'size_t', value: 'void *' })
    const [text, textOut] = [koffi.pointer(buffer), koffi.out(koffi.pointer(buffer))]
    const mechanism = koffi.pointer(koffi.struct({ length: 'uint32_t', elements: 'void *' }))
    const element = koffi.struct({ key: 'const char *', value: 'const char *' })
    const store = koffi.pointer(koffi.struct({ count: 'uint32_t', elements: koffi.pointer(element) }))
    const [number, any] = ['uint32_t', 'void *']
    const [numberOut, numberBoth] = [koffi.out('uint32_t *'), koffi.inout('uint32_t *')]
    const [anyOut, anyBoth] = [koffi.out('void **'), koffi.inout('void **')]
    const signatures = {
      gss_import_name: [text, any, anyOut],
      gss_canonicalize_name: [any, mechanism, anyOut],
      gss_acquire_cred_from: [any, number, any, 'int', store, anyOut, any, any],
      gss_accept_sec_context: [anyBoth, any, text, any, anyOut, any, textOut, any, any, any],
      gss_init_sec_context: [any, anyBoth, any, any, number, number, any, text, any, textOut, any, any],
      gss_inquire_context: [any, anyOut, any, any, any, any, any, any],
      gss_display_name: [any, textOut, any],
      gss_display_status: [number, 'int', any, numberBoth, textOut],
      gss_wrap: [any, 'int', number, text, any, textOut],
      gss_unwrap: [any, text, textOut, any, any],
      gss_release_buffer: [koffi.inout(koffi.pointer(buffer))],
      gss_release_name: [anyBoth],
      gss_release_cred: [anyBoth],
      gss_delete_sec_context: [anyBoth, any],
    }
    const functions = Object.fromEntries(
      Object.entries(signatures).map(([name, types]) => [
        name,
        library.func(name, number, [numberOut, ...types]),
      ]),
    )
    const callAsync = (name: string, ...args: unknown[]): Promise<number> =>
      new Promise((resolve, reject) =>
        functions[name]!.async(...args, (error: Error | null, result: number) =>
          error ? reject(error) : resolve(result),
        ),
      )
    const bytesAt = (pointer: Pointer, length: number) =>
      Uint8Array.from(koffi.decode(pointer, 'uint8_t', length) as ArrayLike<number>)
    return new GssLibrary(functions, callAsync, bytesAt, javaProperties['java.security.krb5.realm'])
  }

  /** A principal, such as `zookeeper/host@REALM`. */
  private name(principal: string): Pointer {
    const name: OutParameter<Pointer> = [null]
    this.run('gss_import_name', bufferOf(Buffer.from(principal)), null, name)
    return name[0]
  }

  /** `default_realm` of krb5.conf, unless Java has another one; undefined if there is none. */
  defaultRealm(): string | undefined {
    if (this.realm) return this.realm
    // The library adds it to a name without a realm.
    const [name, whole]: [OutParameter<Pointer>, OutParameter<Pointer>] = [[this.name('anybody')], [null]]
    try {
      this.run('gss_canonicalize_name', name[0], { length: kerberos.length, elements: kerberos }, whole)
      const [, realm] = /@(.+)$/.exec(this.textOf(whole[0])) ?? []
      this.run('gss_release_name', whole)
      return realm
    } catch (error) {
      if (error instanceof SaslError) return undefined
      throw error
    } finally {
      this.run('gss_release_name', name)
    }
  }

  acceptorKey(principal: string, keytab: string): Pointer {
    const key: OutParameter<Pointer> = [null]
    const store = { count: 1, elements: [{ key: 'keytab', value: keytab }] }
    this.run('gss_acquire_cred_from', this.name(principal), 0, null, accepts, store, key, null, null)
    return key[0]
  }

  /** Continues a context on the server's side. `context` is null before the first token. */
  async accept(context: OutParameter<Pointer>, key: Pointer, token: Uint8Array) {
    const [minor, client, output] = [
      [0] as OutParameter<number>,
      [null] as OutParameter<Pointer>,
      {} as GssBuffer,
    ]
    const args = [minor, context, key, bufferOf(token), null, client, null, output, null, null, null]
    const major = this.check(await this.callAsync('gss_accept_sec_context', ...args), minor)
    this.call['gss_release_name']!(minor, client)
    return { token: this.take(output), isComplete: (major & continueNeeded) === 0 }
  }

  /** A ticket for a client's principal, by its key in a keytab. */
  async ticketOf(principal: string, keytab: string): Promise<Pointer> {
    const [minor, ticket]: [OutParameter<number>, OutParameter<Pointer>] = [[0], [null]]
    const elements = [
      { key: 'client_keytab', value: keytab },
      { key: 'ccache', value: `MEMORY:${principal}` },
    ]
    const store = { count: elements.length, elements }
    const name = [this.name(principal)]
    const args = [minor, name[0], 0, null, initiates, store, ticket, null, null]
    try {
      this.check(await this.callAsync('gss_acquire_cred_from', ...args), minor)
    } finally {
      this.run('gss_release_name', name)
    }
    return ticket[0]
  }

  releaseTicket(ticket: Pointer): void {
    this.run('gss_release_cred', [ticket])
  }

  /** Continues a context on the client's side. @param ticket null: that of this process @param server its principal */
  async initiate(context: OutParameter<Pointer>, ticket: Pointer, server: string, token: Uint8Array) {
    const [minor, output] = [[0] as OutParameter<number>, {} as GssBuffer]
    const input = token.length === 0 ? null : bufferOf(token)
    const name = [this.name(server)]
    const args = [minor, ticket, context, name[0], null, mutual, 0, null, input, null, output, null, null]
    try {
      const major = this.check(await this.callAsync('gss_init_sec_context', ...args), minor)
      return { token: this.take(output), isComplete: (major & continueNeeded) === 0 }
    } finally {
      this.run('gss_release_name', name)
    }
  }

  clientOf(context: Pointer): string {
    const client: OutParameter<Pointer> = [null]
    this.run('gss_inquire_context', context, client, null, null, null, null, null, null)
    const principal = this.textOf(client[0])
    this.run('gss_release_name', client)
    return principal
  }

  private textOf(name: Pointer): string {
    const text = {} as GssBuffer
    this.run('gss_display_name', name, text, null)
    return Buffer.from(this.take(text)).toString()
  }

  wrap(context: Pointer, message: Uint8Array): Uint8Array {
    const output = {} as GssBuffer
    this.run('gss_wrap', context, 0, 0, bufferOf(message), null, output)
    return this.take(output)
  }

  unwrap(context: Pointer, message: Uint8Array): Uint8Array {
    const output = {} as GssBuffer
    this.run('gss_unwrap', context, bufferOf(message), output, null, null)
    return this.take(output)
  }

  release(context: OutParameter<Pointer>): void {
    this.call['gss_delete_sec_context']!([0], context, null)
  }

  private run(name: string, ...args: unknown[]): void {
    const minor: OutParameter<number> = [0]
    this.check(this.call[name]!(minor, ...args), minor)
  }

  private check(major: number, [minor]: OutParameter<number>): number {
    if ((major & failures) === 0) return major
    // The types are `GSS_C_GSS_CODE` (1) for the major status, and `GSS_C_MECH_CODE` (2) for Kerberos's own.
    const texts = [this.status(major, 1), ...(minor === 0 ? [] : [this.status(minor, 2)])]
    throw minor === unknownServer ? new UnknownServer(texts.join(': ')) : new SaslError(texts.join(': '))
  }

  private status(value: number, type: number): string {
    const text = {} as GssBuffer
    this.call['gss_display_status']!([0], value, type, null, [0], text)
    return Buffer.from(this.take(text)).toString()
  }

  /** The bytes of a buffer, which is given back to the library. */
  private take(buffer: GssBuffer): Uint8Array {
    if (buffer.value === null) return new Uint8Array(0)
    const bytes = this.bytesAt(buffer.value, Number(buffer.length))
    this.call['gss_release_buffer']!([0], buffer)
    return bytes
  }
}

const bufferOf = (bytes: Uint8Array): GssBuffer => ({ length: bytes.length, value: bytes })

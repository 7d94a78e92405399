import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;

/** Reads lines `HOST FILE`, the file in PEM, and prints for each whether Apache finds the host in the certificate. */
public class NamedByApache {
  public static void main(String[] args) throws Exception {
    Class<?> verifier = Class.forName("org.apache.zookeeper.common.ZKHostnameVerifier");
    Constructor<?> create = verifier.getDeclaredConstructor();
    Method verify = verifier.getDeclaredMethod("verify", String.class, X509Certificate.class);
    create.setAccessible(true);
    verify.setAccessible(true);
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = lines.readLine()) != null; ) {
      String[] words = line.split(" ", 2);
      // A server passes the address of its connection, in Java's spelling.
      String host = words[0].contains(":") ? InetAddress.getByName(words[0]).getHostAddress() : words[0];
      String pem = Files.readString(Path.of(words[1]));
      byte[] bytes = pem.substring(pem.indexOf("-----BEGIN CERTIFICATE")).getBytes();
      Object shown = CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(bytes));
      try {
        verify.invoke(create.newInstance(), host, shown);
        System.out.println("accepted");
      } catch (InvocationTargetException refusal) {
        System.out.println("refused: " + refusal.getCause());
      }
    }
  }
}

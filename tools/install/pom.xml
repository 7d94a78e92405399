<?xml version="1.0" encoding="UTF-8"?>
<!-- Copies the releases of Apache ZooKeeper, and the libraries that they run on, into .installed/java. It builds nothing. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>zoospec</groupId>
  <artifactId>installed</artifactId>
  <version>0</version>
  <packaging>pom</packaging>

  <properties>
    <installed>${project.basedir}/../../.installed/java</installed>
  </properties>

  <dependencies>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.9.6</version></dependency>
    <!-- Apache's distribution has these beside the server's own dependencies. -->
    <dependency><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId><version>1.5.0</version></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.1.12.1</version></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.5</version></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-servlet</artifactId><version>9.4.58.v20250814</version></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>2.22.2</version></dependency>
  </dependencies>

  <build>
    <defaultGoal>dependency:copy-dependencies@libraries dependency:copy@releases dependency:copy@logger dependency:copy@curator</defaultGoal>
    <directory>${installed}</directory>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <!-- Later versions read the POM of each jar that they copy, and 3.8.7's lacks its parent in some mirrors. -->
        <version>2.8</version>
        <executions>
          <execution>
            <id>libraries</id>
            <configuration>
              <outputDirectory>${installed}/libraries</outputDirectory>
              <excludeGroupIds>org.apache.zookeeper</excludeGroupIds>
            </configuration>
          </execution>
          <execution>
            <id>releases</id>
            <configuration>
              <outputDirectory>${installed}</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.10.0</version></artifactItem>
                <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper-jute</artifactId><version>3.10.0</version></artifactItem>
                <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.9.7</version></artifactItem>
                <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper-jute</artifactId><version>3.9.7</version></artifactItem>
                <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.9.6</version></artifactItem>
                <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper-jute</artifactId><version>3.9.6</version></artifactItem>
                <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.8.7</version></artifactItem>
                <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper-jute</artifactId><version>3.8.7</version></artifactItem>
                <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.6.4</version></artifactItem>
                <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper-jute</artifactId><version>3.6.4</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>logger</id>
            <configuration>
              <outputDirectory>${installed}/logger</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>ch.qos.logback</groupId><artifactId>logback-core</artifactId><version>1.3.15</version></artifactItem>
                <artifactItem><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.3.15</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>curator</id>
            <configuration>
              <outputDirectory>${installed}/curator</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>org.apache.curator</groupId><artifactId>curator-client</artifactId><version>5.9.0</version></artifactItem>
                <artifactItem><groupId>org.apache.curator</groupId><artifactId>curator-framework</artifactId><version>5.9.0</version></artifactItem>
                <artifactItem><groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><version>5.9.0</version></artifactItem>
                <artifactItem><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>32.0.0-jre</version></artifactItem>
                <artifactItem><groupId>com.google.guava</groupId><artifactId>failureaccess</artifactId><version>1.0.1</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

# The image of a node and the command-line tool. Build it with: docker build -f compose/Dockerfile -t dlsms:local .

FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /src
COPY pom.xml ./
COPY proto proto
COPY docs docs
COPY src/main src/main
RUN --mount=type=cache,target=/root/.m2 \
    mvn -q -B -ntp -Dmaven.test.skip=true -Dspotless.skip=true package \
    && mkdir -p /opt/dlsms \
    && cp -r target/lib target/native /opt/dlsms/ \
    && cp target/dlsms.jar /opt/dlsms/dlsms.jar
# RocksDB's jar has native libraries for 15 platforms (90 MB). Remove them, because the needed one is in `native`.
RUN cd "$(mktemp -d)" \
    && jar --extract --file /opt/dlsms/lib/rocksdbjni-*.jar \
    && rm librocksdbjni* \
    && jar --create --file /opt/dlsms/lib/rocksdbjni-*.jar .

FROM eclipse-temurin:25-jre
# age encrypts the backups, and curl uploads them.
RUN apt-get update -qq \
    && apt-get install -y -qq --no-install-recommends age curl \
    && rm -rf /var/lib/apt/lists/*
RUN groupadd --system --gid 10001 dlsms \
    && useradd --system --uid 10001 --gid 10001 --no-create-home --shell /usr/sbin/nologin dlsms \
    && install -d -o dlsms -g dlsms -m 700 /data /backups
COPY --from=build /opt/dlsms /opt/dlsms
COPY compose/image /opt/dlsms/bin
# Train in the final stage, because the AOT cache is valid only for this exact JVM and these files.
RUN /opt/dlsms/bin/train
COPY compose/pod /opt/dlsms/bin/pod
COPY compose/restoring/steps /opt/dlsms/bin/restore-steps
ENV PATH=/opt/dlsms/bin:$PATH
# A number, so that Kubernetes can verify that the user is not root.
USER 10001:10001
WORKDIR /data
VOLUME /data
EXPOSE 9090 8080 9190
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=5s --timeout=3s --start-period=60s --retries=6 CMD ["/opt/dlsms/bin/healthy"]
ENTRYPOINT ["/opt/dlsms/bin/dlsms"]
CMD ["node"]

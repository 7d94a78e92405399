# An image of zoospec, for Docker or Podman. In the top directory of a clone, write a .dockerignore that lists
# node_modules and dist, and run: docker build -f docs/examples/zoospec.Dockerfile .
FROM docker.io/library/node:26-slim
WORKDIR /zoospec
COPY . .
RUN npm ci && npm prune --omit=dev --ignore-scripts && install -d -o node /data /datalog /conf
ENV ZOO_CONF_DIR=/conf ZOO_DATA_DIR=/data ZOO_DATA_LOG_DIR=/datalog
VOLUME /data /datalog
EXPOSE 2181 2888 3888 8080
USER node
HEALTHCHECK --start-period=10m CMD ["node", "dist/src/cli/main.js", "status", "--alive"]
ENTRYPOINT ["node", "dist/src/cli/main.js", "serve"]

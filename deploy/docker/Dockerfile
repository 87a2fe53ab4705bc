# docker build -f deploy/docker/Dockerfile -t ipam .     (in a clone). Adds 108 MB, fping and ip to the image of Node.
ARG NODE=26-bookworm

# The full image has git, which tells the build its commit. Nothing is compiled.
FROM docker.io/library/node:${NODE} AS build
WORKDIR /src
COPY . .
RUN npm pack --loglevel=error \
 && npm install --global --prefix=/opt/ipam --ignore-scripts --no-audit --no-fund ./ipam-*.tgz \
 # Only SQLite's binaries for Linux are needed, not its sources.
 && cd /opt/ipam/lib/node_modules/ipam/node_modules/better-sqlite3 \
 && rm -rf deps src prebuilds/darwin-* prebuilds/win32-*

FROM docker.io/library/node:${NODE}-slim
# For DHCP's probes and `ipam scan`.
RUN apt-get update && apt-get install -y --no-install-recommends fping iproute2 libcap2-bin && rm -rf /var/lib/apt/lists/*
COPY --from=build /opt/ipam /opt/ipam
RUN ln -s /opt/ipam/bin/ipam /opt/ipam/bin/ipam-cni /usr/local/bin/ && install -d -o 1000 -g 1000 -m 700 /data
# The user `node`. By number, so that Kubernetes can see that it is not root.
USER 1000:1000
# Environment variables override the configuration file.
ENV IPAM_DATA_DIR=/data IPAM_LISTEN=0.0.0.0:8080 IPAM_AUTH_CORE=required
VOLUME /data
EXPOSE 8080 5001
# Checks only that the process responds. Load balancers should use /readyz to decide whether to send it requests.
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s \
    CMD ["node", "-e", "fetch('http://127.0.0.1:8080/livez').then(a => process.exit(a.ok ? 0 : 1), () => process.exit(1))"]
ENTRYPOINT ["ipam"]
CMD ["serve"]

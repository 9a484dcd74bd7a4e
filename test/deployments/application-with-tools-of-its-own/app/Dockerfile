FROM node:22 AS app
RUN npm ci
COPY run.sh work.sh ./
ENTRYPOINT ["./run.sh"]

FROM app AS worker
ENTRYPOINT ["./work.sh"]

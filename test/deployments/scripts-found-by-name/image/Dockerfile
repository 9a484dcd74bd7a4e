FROM redis:7.2
ENV PATH="/scripts:$PATH"
COPY serve.sh /usr/local/bin/
COPY with-options watch /scripts/
CMD serve.sh

FROM redis:7.2
COPY --chown=redis:redis watch.conf /watch/watch.conf
# A shell starts it, and needs no line that names one.
COPY start /usr/local/bin/
CMD ["start"]

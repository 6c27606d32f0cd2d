# An image of the program; docs/integrate/own-rooms.md has the commands.
# Stonepot's image has the libraries that it needs, and what the Helm chart and drills expect.
ARG BASE
FROM $BASE
# The program and Swift's runtime, beside swift-backtrace, which reports crashes.
COPY . /usr/lib/stonepot/
ENV PATH=/usr/lib/stonepot:/usr/bin
ENTRYPOINT ["/usr/lib/stonepot/vote"]
CMD ["serve"]

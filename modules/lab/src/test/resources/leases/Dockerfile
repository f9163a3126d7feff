FROM scratch
COPY leases /leases
USER 12345

ARG BASE
FROM $BASE
COPY notes.pl /
CMD ["perl", "/notes.pl"]

/* The code of batch.c as it lies in the shared memory, and where its data are there. */
OUTPUT_FORMAT(binary)
SECTIONS {
  .text 0 : { *(.text.first) *(.text .text.* .rodata*) }
  batch = ADDR(.text) + 8192;
  /DISCARD/ : { *(*) }
}

/* The code of batch.c as it lies in the shared memory, and where its data are there. */
OUTPUT_FORMAT(binary)
SECTIONS {
  .text 4096 : { *(.text.first) *(.text .text.* .rodata*) }
  now = ADDR(.text) - 4096;
  cycles = now + 24;
  batch = ADDR(.text) + 8192;
  /DISCARD/ : { *(*) }
}

/* A ZIP of stored files that are decrypted as the ZIP is streamed. Only one chunk of one file is in
 * memory at a time, and no database is needed once the files are added. */
#pragma once
#include "app/court/filer_encryption_key.h"
#include "store/court/filing_file_upload.h"

struct streaming_zip;
/* Creates an empty ZIP archive. `modified_at` becomes the modification time of every file in it. */
enum gz_err streaming_zip_new(const struct court *c, struct time modified_at,
                              struct streaming_zip **out);
void streaming_zip_free(struct streaming_zip **a); /* Frees the ZIP archive. Use with DEFER. */

/* These two functions add a file to the archive, from an upload or from memory, and copy their
 * arguments. `path` is UTF-8, with '/' after each folder. */
enum gz_err streaming_zip_add_upload(struct streaming_zip *a, struct bytes path,
                                     const struct court_filer *filer, const struct upload *file);
enum gz_err streaming_zip_add_bytes(struct streaming_zip *a, struct bytes path,
                                    struct bytes content);

/* Calculates the size of the whole ZIP in bytes. GZ_LIMIT: a file is larger than ZIP_FILE_MAX. */
enum gz_err streaming_zip_size(const struct streaming_zip *a, uint64_t *out);
/* Returns the next chunk of the ZIP in *chunk, which is valid until the next call and empty after
 * the end. GZ_CORRUPT: a stored file is missing or too short. */
enum gz_err streaming_zip_next_chunk(struct streaming_zip *a, struct bytes *chunk);

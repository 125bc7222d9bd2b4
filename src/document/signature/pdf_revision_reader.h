/* Reads a PDF as it was at one revision (ISO 32000-1, 7.5). Changes to a signed file are appended
 * as new objects and a cross-reference section, so the bytes that a signature covers are the file
 * as signed. Supports cross-reference tables, streams and hybrid files. Nothing is repaired: a file
 * that viewers would have to guess at counts as malformed. */
#pragma once
#include "base/buf.h"
#include "document/signature/pdf_value_parser.h"

enum {
    PDF_REVISION_OBJECTS_MAX = 1000000,
    PDF_SECTIONS_MAX = 1000, /* The most cross-reference sections; each save adds one. */
    /* The limit on the decompressed bytes of object and cross-reference streams. */
    PDF_UNPACKED_MAX = 64 * 1024 * 1024,
    /* The most bytes to parse per PDF. Bytes that are parsed twice count twice. */
    PDF_READ_MAX = 256 * 1024 * 1024,
};

struct pdf_object_stream;
/* A PDF file and its cache of decompressed object streams, shared by all its revisions. */
struct pdf_file {
    struct bytes              bytes;
    /* The bytes parsed and decompressed so far, limited by PDF_READ_MAX and PDF_UNPACKED_MAX. */
    size_t                    read, unpacked;
    struct pdf_object_stream *list;
    size_t                    n;
};
void pdf_file_fini(struct pdf_file *f); /* Frees the cached object streams. Use with DEFER. */

/* An object's location, from the cross-reference. */
struct pdf_object_location {
    enum { PDF_PLACE_UNKNOWN, PDF_PLACE_FREE, PDF_PLACE_FILE, PDF_PLACE_STREAM } kind;
    /* The object's file offset, or the number of the object stream that holds it. */
    uint32_t offset_or_stream;
    uint32_t index; /* The object's index in the object stream that holds it. */
};
struct pdf_revision {
    struct pdf_file *file;
    struct bytes     bytes;              /* The file's contents up to the end of this revision. */
    size_t           newest_xref_offset; /* The offset of the newest cross-reference section. */
    size_t           end;     /* The offset after the last startxref value; %%EOF may follow. */
    struct bytes     trailer; /* The text of the newest trailer dictionary. */
    struct pdf_object_location *object_locations;
    /* The length of the array of object locations, which is indexed by object number. */
    uint32_t                    n;
};
/* Opens the revision that consists of the file's first `size` bytes. May return GZ_MALFORMED,
 * GZ_LIMIT or GZ_MEMORY. */
enum gz_err pdf_revision_open(struct pdf_file *f, size_t size, struct pdf_revision *out);
void        pdf_revision_close(struct pdf_revision *r); /* Frees the revision. Use with DEFER. */

struct pdf_object {
    struct pdf_value value; /* The object's value; for a stream, the stream's dictionary. */
    bool             is_stream;
    struct bytes     data; /* The stream's data, still compressed. */
};
/* Reads an object by number. A missing object is PDF_NOTHING. */
enum gz_err pdf_revision_read_object(struct pdf_revision *r, uint32_t number,
                                     struct pdf_object *out);
/* Sets *out to the file offset of an object's value without parsing it, or to 0 if the object is
 * missing or inside an object stream. */
enum gz_err pdf_revision_object_offset(struct pdf_revision *r, uint32_t number, size_t *out);
/* Reads the object that contains file offset `at`, or else the last object before it. */
enum gz_err pdf_revision_read_object_at_offset(struct pdf_revision *r, size_t at,
                                               struct pdf_object *out);
/* Resolves `v` if it is a reference; otherwise returns it unchanged. */
enum gz_err pdf_revision_resolve_reference(struct pdf_revision *r, const struct pdf_value *v,
                                           struct pdf_object *out);
/* Looks up `key` in a dictionary and resolves any reference. */
enum gz_err pdf_revision_dict_get(struct pdf_revision *r, struct bytes dictionary, const char *key,
                                  struct pdf_object *out);
/* Returns true if the object is stored at the same location in both revisions, so that only the
 * objects that it refers to can differ. */
bool        pdf_object_has_same_location(const struct pdf_revision *a, const struct pdf_revision *b,
                                         uint32_t number);
/* Counts `text` against the file's parsing budget; call it before scanning any text. Returns
 * GZ_LIMIT once PDF_READ_MAX is exceeded. */
enum gz_err pdf_file_count_bytes_against_parse_limit(struct pdf_file *f, struct bytes text);

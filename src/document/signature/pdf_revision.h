/* A PDF as it was at one of its revisions (ISO 32000-1, 7.5): whoever changes a signed file appends
 * objects and a cross reference section, and the bytes up to the end of the signature are the file
 * as it was signed. Cross reference tables, streams and files that have both. Nothing is repaired:
 * what readers would have to guess is malformed here. */
#pragma once
#include "base/buf.h"
#include "document/signature/pdf_value.h"

enum {
    PDF_REVISION_OBJECTS_MAX = 1000000,
    PDF_SECTIONS_MAX = 1000,             /* of cross references: one for each time it was saved */
    PDF_UNPACKED_MAX = 64 * 1024 * 1024, /* bytes of all object streams and cross references */
    PDF_READ_MAX = 256 * 1024 * 1024,    /* bytes looked at, again and again, for one file */
};

struct pdf_unpacked;
/* A file and what was unpacked of it, for all its revisions. */
struct pdf_file {
    struct bytes         bytes;
    size_t               read, unpacked; /* so far, of the limits above */
    struct pdf_unpacked *list;
    size_t               n;
};
void pdf_file_fini(struct pdf_file *f); /* for DEFER */

/* Where an object stands. */
struct pdf_place {
    enum { PDF_PLACE_UNKNOWN, PDF_PLACE_FREE, PDF_PLACE_FILE, PDF_PLACE_STREAM } kind;
    uint32_t at;    /* in the file, or the object stream's number */
    uint32_t index; /* in that stream */
};
struct pdf_revision {
    struct pdf_file  *file;
    struct bytes      bytes;   /* of the file as it was then */
    size_t            newest;  /* where its newest cross reference section stands */
    size_t            end;     /* behind the last word that says so; a mark may follow */
    struct bytes      trailer; /* the newest trailer, a dictionary's text */
    struct pdf_place *places;
    uint32_t          n; /* objects' numbers are below this */
};
/* The revision that is the file's first size bytes. GZ_MALFORMED, GZ_LIMIT, GZ_MEMORY. */
enum gz_err pdf_revision_open(struct pdf_file *f, size_t size, struct pdf_revision *out);
void        pdf_revision_close(struct pdf_revision *r); /* for DEFER */

struct pdf_object {
    struct pdf_value value; /* of a stream: its dictionary */
    bool             is_stream;
    struct bytes     data; /* as packed */
};
/* An object by its number; one that is not there is PDF_NOTHING. */
enum gz_err pdf_revision_object(struct pdf_revision *r, uint32_t number, struct pdf_object *out);
/* Where the value of an object begins in the file, without reading it; 0: it does not stand there
 * by itself. */
enum gz_err pdf_revision_begin(struct pdf_revision *r, uint32_t number, size_t *out);
/* The object in which this byte of the file stands, or the last before it. */
enum gz_err pdf_revision_object_at(struct pdf_revision *r, size_t at, struct pdf_object *out);
/* What a value is or refers to. */
enum gz_err pdf_revision_follow(struct pdf_revision *r, const struct pdf_value *v,
                                struct pdf_object *out);
/* What a dictionary has under a key, references followed. */
enum gz_err pdf_revision_member(struct pdf_revision *r, struct bytes dictionary, const char *key,
                                struct pdf_object *out);
/* Whether both have the very same bytes as this object, so that only what it refers to can differ.
 */
bool        pdf_revision_shares(const struct pdf_revision *a, const struct pdf_revision *b,
                                uint32_t number);
/* To be called with each text before it is looked through. GZ_LIMIT: too much in all. */
enum gz_err pdf_file_charge(struct pdf_file *f, struct bytes text);

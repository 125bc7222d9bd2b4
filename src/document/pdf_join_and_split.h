/* Prepares PDFs for court websites that limit the number and size of uploads. Joins files in order,
 * splits oversized files between pages, and converts scanned images to pages. */
#pragma once
#include "base/buf.h"

enum { PICTURE_SIDE_MAX = 20000 }; /* The largest width or height of an image, in pixels. */

/* Converts a JPEG or PNG to a one-page A4 PDF without enlarging it. A JPEG is embedded unchanged.
 * Returns GZ_MALFORMED for other formats, and GZ_LIMIT if a side exceeds PICTURE_SIDE_MAX. */
enum gz_err pdf_from_image(struct bytes picture, struct buf *out);

/* Appends a PDF unchanged, and converts any other file with pdf_from_image. */
enum gz_err pdf_from_file(struct bytes file, struct buf *out);

/* Converts a JPEG scan of a whole sheet to a PDF in which it fills one portrait or landscape A4
 * page. */
enum gz_err pdf_from_full_page_scan(struct bytes jpeg, struct buf *out);

/* Appends one PDF with the pages of all inputs. Streams are copied unchanged. Seals stay visible,
 * but no signature remains (pdf_annotation.h). Returns GZ_MALFORMED if an input is unreadable or
 * needs a password. */
enum gz_err pdf_join(const struct bytes *pdfs, size_t n, struct buf *out);

/* Files that are to be joined. */
struct pdf_join_list {
    size_t      n;
    struct buf *pdfs;
};
/* Frees the listed PDFs. Use with DEFER. */
void        pdf_join_list_fini(struct pdf_join_list *s);
/* Adds an empty buffer for one more PDF to the list, and returns it in *pdf. Fill it before the
 * next call. */
enum gz_err pdf_join_list_add_empty_buffer(struct pdf_join_list *s, struct buf **pdf);
enum gz_err pdf_join_list_add_copy(struct pdf_join_list *s, struct bytes pdf);
/* Appends one PDF with the pages of all files in `s`. A single file is copied byte for byte, which
 * keeps its signature valid. */
enum gz_err pdf_join_list_merge(const struct pdf_join_list *s, struct buf *out);

typedef enum gz_err (*pdf_part_visitor)(void *ctx, struct bytes pdf);
/* Splits a PDF into parts of at most `max` bytes and calls `visit` for each, in page order. An
 * oversized PDF is compressed first. Returns GZ_LIMIT if a single page exceeds `max`. */
enum gz_err pdf_split(struct bytes pdf, size_t max, pdf_part_visitor visit, void *ctx);

/* A paper of a suit as PDF, for the scripts: `paper_maker OUT.pdf ROWS.txt [HEAD [FOOT]]`.
 * paper_rows.h says what stands in ROWS.txt. It is made twice: the second time all fonts and glyphs
 * are known, and the bytes must be the same. OUT.docx gives a Word file. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "document/civil_complaint_docx.h"
#include "document/court_document_pdf.h"
#include "host/file.h"
#include "paper_rows.h"

static struct court_document_row rows[PAPER_ROWS_MAX];

static struct bytes argument(int argc, char **argv, int i)
{
    return i < argc ? paper_unfold((uint8_t *)argv[i], strlen(argv[i])) : (struct bytes){0};
}

int main(int argc, char **argv)
{
    DEFER(fonts_close) struct fonts *fonts = NULL;
    DEFER(buf_fini) struct buf       text = {0}, pdf = {0}, again = {0}, why = {0};
    struct paper                     p;
    if (argc < 3 || scanned_pages_run_ocr(argv[2], &text, rows, &p) != GZ_OK) return 2;
    p.head = argument(argc, argv, 3);
    p.foot = argument(argc, argv, 4);
    if (fonts_open(getenv("GUZHENG_FONTS"), &fonts, &why) != GZ_OK) return 1;
    if (strstr(argv[1], ".docx") != NULL)
        return complaint_write_docx(&p, &pdf) != GZ_OK ||
               file_replace(argv[1], buf_bytes(&pdf), 0644) != GZ_OK;
    enum gz_err e = court_document_render_pdf(fonts, &p, &pdf);
    if (e == GZ_OK) e = court_document_render_pdf(fonts, &p, &again);
    if (e != GZ_OK) fprintf(stderr, "%s\n", err_name(e));
    assert(bytes_eq(buf_bytes(&pdf), buf_bytes(&again)));
    return e == GZ_OK && file_replace(argv[1], buf_bytes(&pdf), 0644) == GZ_OK ? 0 : 1;
}

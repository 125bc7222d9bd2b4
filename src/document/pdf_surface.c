#include "document/pdf_surface.h"

#include <cairo-pdf.h>

static cairo_status_t append_cairo_output(void *out, const unsigned char *data, unsigned n)
{
    return buf_add(out, (struct bytes){data, n}) == GZ_OK ? CAIRO_STATUS_SUCCESS
                                                          : CAIRO_STATUS_WRITE_ERROR;
}

cairo_surface_t *pdf_surface_new(struct buf *out, int width, int height)
{
    cairo_surface_t *surface =
        cairo_pdf_surface_create_for_stream(append_cairo_output, out, width, height);
    cairo_pdf_surface_restrict_to_version(surface, CAIRO_PDF_VERSION_1_5);
    return surface;
}

enum gz_err pdf_surface_end(cairo_surface_t *surface, enum gz_err e)
{
    cairo_surface_finish(surface);
    if (e == GZ_OK && cairo_surface_status(surface) != CAIRO_STATUS_SUCCESS) e = GZ_MEMORY;
    cairo_surface_destroy(surface);
    return e;
}

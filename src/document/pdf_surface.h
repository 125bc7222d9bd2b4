/* A Cairo surface that writes a PDF into a buffer. */
#pragma once
#include <cairo.h>

#include "base/buf.h"

/* Creates a Cairo surface that appends a PDF to `out`, which must outlive the surface. The size is
 * in points. */
cairo_surface_t *pdf_surface_new(struct buf *out, int width, int height);
/* Finishes and destroys the surface, even if `e` is an error. Returns `e`, or GZ_MEMORY if `e` is
 * GZ_OK and Cairo failed. */
enum gz_err      pdf_surface_end(cairo_surface_t *surface, enum gz_err e);

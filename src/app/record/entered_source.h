/* The source of the records that staff enter on the pages. */
#pragma once

#define ENTERED_SOURCE "page"

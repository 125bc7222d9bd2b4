/* The headers that most sources of src/store include. See meson.build in this folder. */
#include <jansson.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/time.h"
#include "core/crypto/hash.h"
#include "store/db/db.h"

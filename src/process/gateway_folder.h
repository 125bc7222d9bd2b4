/* Where `guzheng start --pages` keeps the gateway's certificate, as HOST.crt. */
#pragma once

#define GATEWAY_TLS_FOLDER "/etc/guzheng/tls"
/* Without the package, the gateway's files lie in this folder of the bank's folder. */
#define GATEWAY_OWN_FOLDER "gateway"

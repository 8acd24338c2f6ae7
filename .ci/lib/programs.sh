# shellcheck shell=bash disable=SC2154 # .ci/run sets the variables of the run
# The optional test dependencies: a browser for the console, third-party etcd clients, promtool, a
# model checker, and the Kubernetes API server, which uses members as its etcd.

programs=$scratch/programs
mkdir "$programs"
PATH=$PATH:$programs/kubernetes/bin:$programs/unpacked/usr/bin

# debian PACKAGES...: installs them, with a timeout in case the registry does not respond.
debian() {
  local get=(env DEBIAN_FRONTEND=noninteractive timeout 150 apt-get)
  local install=("${get[@]}" install -y --no-install-recommends "$@")
  [ "$(id -u)" = 0 ] || return
  "${install[@]}" || { "${get[@]}" update && "${install[@]}"; }
}

# unpack PACKAGE: unpacks it into $programs/unpacked, because installing it would start a service.
unpack() (
  cd "$programs" && timeout 60 apt-get download "$1" && dpkg-deb -x "$1"_*.deb unpacked && rm "$1"_*.deb
)

# Unpacks the etcd of Debian unstable into $programs/unstable, for store-client, which needs 3.5.13.
# The system's sources and package lists stay as they are.
newer_etcd() (
  mkdir -p "$programs"/unstable/{lists,cache/archives}/partial && cd "$programs/unstable" || exit
  # shellcheck disable=SC2016 # apt expands it
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1)
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror unstable main" >sources.list
  get=(timeout 60 apt-get -o Dir::Etc::sourcelist="$PWD/sources.list" -o Dir::Etc::sourceparts=-
    -o Dir::State::lists="$PWD/lists" -o Dir::Cache="$PWD/cache" -o Acquire::Languages=none)
  "${get[@]}" update && "${get[@]}" download etcd-server && dpkg-deb -x etcd-server_*.deb .
)

# program NAME CHECK... -- INSTALL...: installs the program if the check fails, and reports the
# program as missing if the check fails again.
program() {
  local name=$1 check=()
  shift
  while [[ $# -gt 0 && $1 != -- ]]; do check+=("$1") && shift; done
  "${check[@]}" && return
  [ $# -eq 0 ] || "${@:2}"
  "${check[@]}" || missing "$name: not installed, so not tried"
}

install_etcd() {
  program 'etcd 3.5, for the client' "$programs/unstable/usr/bin/etcd" --version -- newer_etcd
}

# Prints nothing if it is missing, which skips its tests.
newer_etcd_path() {
  local etcd=$programs/unstable/usr/bin/etcd
  ! "$etcd" --version >/dev/null 2>&1 || echo "$etcd"
}

# For the jobs default and examples, which have a sample of the third-party programs.
install_programs() {
  program 'a C compiler, for disks that fail' command -v cc
  program 'disks that are full or lose their power' \
    unshare --mount sh -c 'test -w /dev/loop-control && mount -t tmpfs none /mnt'
  program 'a browser' command -v chromedriver -- debian chromium chromium-driver
  program etcdctl command -v etcdctl -- debian etcd-client
  program 'etcd, for migrations' etcd --version -- unpack etcd-server
  program 'promtool, for the alert rules' promtool --version -- eval 'unpack promtool || unpack prometheus'
  install_etcd
}

install_model_checker() {
  program 'a C compiler, for Spin' command -v cc
  program Spin spin -V -- debian spin
}

install_third_party_programs() {
  install_programs
  program Patroni /usr/bin/python3 -c 'import patroni.dcs.etcd3' -- debian patroni
  program etcd3gw /usr/bin/python3 -c 'import etcd3gw' -- debian python3-etcd3gw
  program 'etcd3 for Node' env NODE_PATH="$programs/node/node_modules" node -e 'require("etcd3")' -- \
    timeout 150 npm install --silent --no-audit --no-fund --prefix "$programs/node" etcd3@1.1.2
  program kube-apiserver command -v kube-apiserver -- env MAMBA_ROOT_PREFIX="$programs/mamba" \
    timeout 150 micromamba create -y -q -p "$programs/kubernetes" -c conda-forge kubernetes-server
}
